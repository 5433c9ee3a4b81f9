package paxoslab.course.people;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import paxoslab.course.DownloadEntry;

/** Checks a reading of a Canvas file name against the rows of the rosters. */
public final class CanvasUploaders {
  private final Map<String, List<PersonMention>> rowsById;
  private final GroupIndex<PersonMention> rowsByGroup;

  CanvasUploaders(List<PersonMention> rows) {
    rowsByGroup = new GroupIndex<>(rows, PersonMention::groups);
    rowsById =
        rows.stream()
            .filter(row -> !row.id().isEmpty())
            .collect(Collectors.groupingBy(PersonMention::id));
  }

  /** Counts 1 if a student has the id, and 1 if the name is theirs or a group's. */
  public int countKnownParts(DownloadEntry uploader) {
    List<PersonMention> rows = rowsById.getOrDefault(uploader.id(), List.of());
    boolean isNameKnown =
        !rowsByGroup.find(uploader.name()).isEmpty()
            || rows.stream().anyMatch(row -> PersonName.areAlike(uploader.name(), row.name()));
    return (rows.isEmpty() ? 0 : 1) + (isNameKnown ? 1 : 0);
  }
}
