package paxoslab.visualizer.chapters;

/** Consecutive events of a run, by their ids. Both ends are included. */
public record EventSpan(int first, int last) {
  public boolean contains(int event) {
    return first <= event && event <= last;
  }
}
