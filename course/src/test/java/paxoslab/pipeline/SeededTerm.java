package paxoslab.pipeline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import paxoslab.store.Part;
import paxoslab.trace.files.WholeFile;

/**
 * A term's downloads and rosters, generated from a seed. Each source names the points that it
 * earns.
 *
 * @param labs with one lab, the results folder is that lab's
 */
record SeededTerm(List<Part> labs, List<Download> downloads) {
  private static final Instant FIRST_DUE = Instant.parse("2020-10-01T12:00:00Z");

  /** Two students share a name. */
  private static final List<String> NAMES = List.of("Kim Lee", "Ada Quill", "Kim Lee", "Bo Roe");

  /** After it is graded, the student with the address {@code appellant} gets a bonus in part A. */
  record Download(Path folder, Path roster, Optional<String> appellant) {}

  static Instant due(int lab) {
    return FIRST_DUE.plus(Duration.ofDays(30L * lab));
  }

  static SeededTerm write(Path root, Random random) throws IOException {
    List<Part> labs = List.of(Part.values()).subList(0, 1 + random.nextInt(3));
    boolean isMoodles = random.nextBoolean();
    List<Integer> order = new ArrayList<>(IntStream.range(0, labs.size()).boxed().toList());
    // One lab is submitted again, sometimes after a later one.
    int resubmittedLab = random.nextInt(labs.size());
    order.add(random.nextBoolean() ? resubmittedLab + 1 : order.size(), resubmittedLab);
    List<Download> downloads = new ArrayList<>();
    for (int lab : order) {
      Path folder = root.resolve("download" + downloads.size());
      downloads.add(download(folder, lab, isMoodles, random));
    }
    return new SeededTerm(labs, downloads);
  }

  private static Download download(Path folder, int lab, boolean isMoodles, Random random)
      throws IOException {
    StringBuilder roster =
        new StringBuilder(
            isMoodles
                ? "Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments\n"
                : "submission,name,email,submitted,due\n");
    DateTimeFormatter format =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneOffset.UTC);
    String submission = "";
    String time = "";
    for (int who = 0; who < NAMES.size(); who++) {
      if (who > 0 && random.nextInt(3) == 0) {
        continue;
      }
      String name = NAMES.get(who);
      int number = 100 * (lab + 1) + who;
      boolean joinsGroup = !isMoodles && who > 0 && random.nextInt(4) == 0;
      if (!joinsGroup) {
        submission = isMoodles ? name + "_" + number + "_assignsubmission_file" : "work" + who;
        time = format.format(due(lab).plus(Duration.ofHours(random.nextInt(120) - 80L)));
        sources(folder.resolve(submission), lab, random);
      }
      String extension =
          random.nextInt(4) == 0 ? format.format(due(lab).plus(Duration.ofDays(1))) : "";
      if (isMoodles) {
        // An exceeded extension can put a grade on hold, which would hide the appeal.
        String status =
            extension.isEmpty() || who == 0 ? "" : " - Extension granted until: " + extension;
        roster.append(
            "Participant %d,%s,s%d@x,Submitted%s,,100,Yes,%s,-,\n"
                .formatted(number, name, who, status, time));
      } else {
        roster.append("%s,%s,s%d@x,%s,%s\n".formatted(submission, name, who, time, extension));
      }
    }
    Path file = Files.writeString(Path.of(folder + ".csv"), roster);
    return new Download(
        folder, file, random.nextInt(4) == 0 ? Optional.of("s0@x") : Optional.empty());
  }

  /** Writes a lab with all earlier ones, and sometimes a draft of the next. */
  private static void sources(Path folder, int lab, Random random) throws IOException {
    List<String> classes = List.of("PaxosPeer", "KvServer", "Disk");
    int last = Math.min(classes.size() - 1, random.nextInt(4) == 0 ? lab + 1 : lab);
    for (int each = 0; each <= last; each++) {
      Part part = Part.values()[each];
      WholeFile.write(
          folder.resolve(classes.get(each) + ".java"),
          "package paxoslab.student; class %s { int points_%s_%d = 1; %s }"
              .formatted(
                  classes.get(each),
                  part,
                  500 * random.nextInt(3),
                  part == Part.D ? "void disk() {}" : ""));
    }
  }
}
