package shards;

import static paxoslab.lab.ViolationMessage.headline;

import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import shards.api.Change;
import shards.api.ChangeReply;
import shards.api.Config;
import shards.api.JoinArgs;
import shards.api.LeaveArgs;
import shards.api.MoveArgs;
import shards.api.QueryArgs;

/**
 * The invariant that all replies of the master agree on the shards' owners in each configuration.
 */
final class SameConfigurationLaw {
  private SameConfigurationLaw() {}

  static Law law() {
    return Law.of(
            "same-configuration", "A configuration never changes, whichever server reports it.")
        .from("handout, \"Suggested order\", step 2")
        .asks(
            "How can two configurations get the same number, at one server of the master or at two?")
        .answers(QueryArgs.class, (now, _, reply) -> checkConfig(now, reply.config()))
        .answers(JoinArgs.class, SameConfigurationLaw::checkChangeReply)
        .answers(LeaveArgs.class, SameConfigurationLaw::checkChangeReply)
        .answers(MoveArgs.class, SameConfigurationLaw::checkChangeReply);
  }

  private static void checkChangeReply(Moment now, Change change, ChangeReply reply) {
    if (reply.ok()) {
      checkConfig(now, reply.config());
    }
  }

  private static void checkConfig(Moment now, Config config) {
    now.mustStay(
        "configuration " + config.number(),
        config.owners(),
        headline(
                "{p} reports that the shards' owners in configuration %d are {new}",
                config.number())
            .clause("but an earlier reply said {old}"));
  }
}
