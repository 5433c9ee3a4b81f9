package paxoslab.course.rubric;

import com.google.gson.annotations.SerializedName;

/** The parts in which a test is graded: with visible seeds and, optionally, with secret ones. */
public enum SeedKind {
  /** The seeds that every student can run. */
  @SerializedName("visible")
  VISIBLE,
  /** The seeds derived from the course's secret. */
  @SerializedName("secret")
  SECRET;

  public String label(String lesson) {
    return this == SECRET ? lesson + " secret" : lesson;
  }
}
