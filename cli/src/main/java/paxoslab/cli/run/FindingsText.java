package paxoslab.cli.run;

import com.google.gson.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import paxoslab.api.SeqArgs;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Json;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.report.Palette;
import paxoslab.report.ResultsFile;
import paxoslab.rules.LabRules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.util.LineWrap;
import paxoslab.util.Phrases;
import paxoslab.wire.Messages;

/**
 * Presents the verdict on a run that isn't a test, as text, JSON and exit status.
 *
 * @param findings the violations and warnings that the checks found
 * @param truncated true if the trace file ends before the run did
 */
record FindingsText(Trace trace, List<Finding> findings, boolean truncated) {
  int status() {
    if (violatedRuleCount() > 0) {
      return ExitStatus.FAILED;
    }
    return isComplete() ? ExitStatus.PASSED : ExitStatus.UNDECIDED;
  }

  private boolean isComplete() {
    return !truncated
        && findings.stream().noneMatch(finding -> finding.violates(LabRules.UNDECIDED));
  }

  private long violatedRuleCount() {
    return findings.stream()
        .filter(finding -> finding.severity() != Severity.ADVICE)
        .map(Finding::ruleId)
        .filter(rule -> !rule.equals(LabRules.UNDECIDED.id()))
        .distinct()
        .count();
  }

  String text(Palette palette) {
    StringBuilder out = new StringBuilder();
    TraceIndex index = new TraceIndex(trace);
    EventText eventText = new EventText(index);
    for (Finding finding : findings) {
      out.append(describe(finding, palette)).append('\n');
      for (int id : finding.evidence()) {
        index
            .event(id)
            .map(event -> LineWrap.hangingIndent(12, eventText.sentence(event)))
            .ifPresent(sentence -> out.append("    %6d  %s\n".formatted(id, sentence)));
      }
    }
    return out.append(findings.isEmpty() ? "" : "\n").append(summary()).append('\n').toString();
  }

  private static String describe(Finding finding, Palette palette) {
    String severity = "%-6s".formatted(finding.severity().name().toLowerCase(Locale.ROOT));
    String coloured =
        finding.severity() == Severity.ADVICE ? palette.faint(severity) : palette.bad(severity);
    String at = finding.at() == TraceEvent.NONE ? "" : ", at event " + finding.at();
    String where = finding.where() == null ? "" : "\n        " + finding.where();
    String rule = finding.ruleInWords().map(r -> "\n        " + r.sentence()).orElse("");
    return coloured + "  " + finding.ruleId() + at + "\n        " + finding.text() + rule + where;
  }

  private String summary() {
    long violated = violatedRuleCount();
    String verdict;
    if (violated == 0) {
      verdict =
          isComplete() ? "no rule is violated" : "no verdict, because only a part was checked";
    } else if (violated == 1) {
      verdict = "a rule is violated";
    } else {
      verdict = violated + " rules are violated";
    }
    String events = String.format(Locale.ROOT, "%,d events", trace.events().size());
    String work =
        trace.header().lab().isEmpty()
            ? Phrases.count(instanceCount(), "instance")
            : Phrases.count(operationCount(), "operation");
    return verdict + ": " + events + ", " + work;
  }

  private int operationCount() {
    return (int) trace.events().stream().filter(TraceEvent.Call.class::isInstance).count();
  }

  /** The number of instances that were started, or had messages sent for them. */
  private int instanceCount() {
    Set<Integer> seen = new HashSet<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof TraceEvent.Start call) {
        seen.add(call.seq());
      } else if (event instanceof TraceEvent.Send send
          && !(send.msg() instanceof SeqArgs || Messages.isOfStore(send.msg()))) {
        seen.add(Messages.seq(send.msg()));
      }
    }
    return seen.size();
  }

  String json(String file, List<String> warnings) {
    JsonObject document = Json.document("paxoslab-check");
    document.addProperty("trace", file);
    document.addProperty("events", trace.events().size());
    document.addProperty("instances", instanceCount());
    document.addProperty("complete", isComplete());
    document.add("warnings", ResultsFile.GSON.toJsonTree(warnings));
    document.add("findings", Json.array(findings, ResultsFile::finding));
    return Json.text(document);
  }
}
