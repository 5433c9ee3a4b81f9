package paxoslab.cli.term;

import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of {@link GradeModel} that has one student's deadline and free days. */
final class PersonalDates {
  /** A cell of the staff's own tables. */
  static final class Cell<T> {
    private final Set<T> downloadedValues = new HashSet<>();
    private @Nullable T downloaded;
    private @Nullable T corrected;

    /** A changed value is used, even instead of a correction. */
    boolean giveWithFiles(T value) {
      boolean isChanged = downloadedValues.add(value);
      if (isChanged) {
        downloaded = value;
        corrected = value.equals(corrected) ? corrected : null;
      }
      return isChanged;
    }

    boolean contradictsFirstCorrection(T value) {
      return downloaded == null && corrected != null && !corrected.equals(value);
    }

    /** Null withdraws the correction. */
    void giveAlone(@Nullable T value) {
      corrected = value;
    }

    private @Nullable T value() {
      return corrected == null ? downloaded : corrected;
    }
  }

  final Cell<Instant> due = new Cell<>();
  final Cell<Integer> lateDays = new Cell<>();
  private @Nullable Instant platformsDeadline;
  boolean isExtendedBeyondStatement;
  boolean isUnreadable;

  void correctDeadline(@Nullable Instant deadline) {
    due.giveAlone(deadline);
    isExtendedBeyondStatement = false;
  }

  void giveDeadlineWithFiles(Instant deadline) {
    if (due.giveWithFiles(deadline) && due.corrected == null) {
      isExtendedBeyondStatement = false;
    }
  }

  void extendOnPlatform(Instant deadline) {
    isUnreadable = false;
    if (platformsDeadline == null || deadline.isAfter(platformsDeadline)) {
      platformsDeadline = deadline;
      isExtendedBeyondStatement |= due.value() != null && deadline.isAfter(due.value());
    }
  }

  /** A platform only postpones the course's deadline. */
  @Nullable Instant deadline(@Nullable Instant coursesDeadline) {
    if (due.value() != null || coursesDeadline == null) {
      return due.value();
    }
    return platformsDeadline != null && platformsDeadline.isAfter(coursesDeadline)
        ? platformsDeadline
        : coursesDeadline;
  }

  boolean hasPlatformsDeadline() {
    return due.value() == null && platformsDeadline != null;
  }

  int freeDays() {
    return Objects.requireNonNullElse(lateDays.value(), 0);
  }
}
