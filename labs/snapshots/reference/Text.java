package snapshots.reference;

import paxoslab.api.StateMachine;

/** The machine of the Raft lab itself: a text that grows. */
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
