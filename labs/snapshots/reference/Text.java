package snapshots.reference;

import paxoslab.api.StateMachine;

/** The Raft lab's own state machine: an append-only string. */
final class Text implements StateMachine<String, String, String> {
  private String text = "";

  @Override
  public String apply(String word) {
    text += word;
    return text;
  }

  @Override
  public String save() {
    return text;
  }

  @Override
  public void restore(String saved) {
    text = saved;
  }
}
