package paxoslab.course.grading;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import paxoslab.course.CourseException;

/**
 * One machine's share of the submissions when several machines grade a course.
 *
 * @param index the machine's number, from 1 to {@code of}
 */
public record Shard(int index, int of) {
  /** A single machine that grades everything. */
  public static final Shard WHOLE = new Shard(1, 1);

  private static final Pattern SYNTAX = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

  public static Shard parse(String text) {
    Matcher matcher = SYNTAX.matcher(text);
    if (matcher.matches()) {
      Shard shard =
          new Shard(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
      if (shard.index >= 1 && shard.index <= shard.of) {
        return shard;
      }
    }
    throw new CourseException(
        "'" + text + "' is not a shard; write I/N with I from 1 to N, such as 2/3");
  }

  /** How many of {@code total} items this shard gets. */
  public int sizeOfShare(int total) {
    return total < index ? 0 : (total - index) / of + 1;
  }

  /** This shard's submissions: every N-th, so that all shards have about the same size. */
  public <T> List<T> select(List<T> sorted) {
    return IntStream.range(0, sizeOfShare(sorted.size()))
        .mapToObj(i -> sorted.get(index - 1 + i * of))
        .toList();
  }
}
