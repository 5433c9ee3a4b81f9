package paxoslab.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.config.JsonFile;
import paxoslab.config.JsonFile.Fields;
import paxoslab.intake.DecodedText;

/**
 * The protocols that a course offers as the base of one lab: the one that {@code "on"} names in
 * {@code course.json}, or else those that the course teaches or hands out.
 *
 * @param offered their names, the preferred one last; empty if the course leaves it to the lab
 */
record ConsensusChoice(List<String> offered) {
  static final String FILE = "course.json";

  static final ConsensusChoice NONE = new ConsensusChoice(List.of());

  /** The name of Paxos in a course's list of labs. */
  private static final String PART_A = "a";

  /** Part D also counts as teaching Paxos, because students write a whole peer there. */
  private static final String PART_D = "d";

  static ConsensusChoice only(String protocol) {
    return new ConsensusChoice(List.of(protocol));
  }

  /** Reads a lab's consensus protocol from a course's file, which need not exist. */
  static ConsensusChoice in(Path file, String lab, Path root) {
    Fields course = course(file);
    List<Fields> labs = course.named("labs", "lab", "a lab");
    Optional<String> named =
        Stream.concat(labs.stream().filter(one -> text(one, "lab").equals(lab)), Stream.of(course))
            .map(one -> text(one, "on"))
            .filter(on -> !on.isEmpty())
            .findFirst();
    if (named.isPresent()) {
      return only(named.get());
    }
    List<String> taught =
        labs.stream()
            .map(one -> text(one, "lab"))
            .map(name -> name.equals(PART_A) ? Role.PAXOS : name)
            .toList();
    int place = taught.contains(lab) ? taught.indexOf(lab) : taught.size();
    // Students have the earlier ones at the lab's start. One only handed out is meant for this lab.
    List<ConsensusProtocol> earlier = new ArrayList<>();
    List<ConsensusProtocol> later = new ArrayList<>();
    for (ConsensusProtocol one : ConsensusProtocol.all(root)) {
      if (!course.has(one.name()) && !taught.contains(one.name())) {
        continue;
      }
      if (taught.indexOf(one.name()) < place) {
        earlier.add(one);
      } else {
        later.add(one);
      }
    }
    earlier.sort(
        Comparator.comparingInt(
            one -> taught.contains(one.name()) ? taught.indexOf(one.name()) : place));
    return new ConsensusChoice(
        Stream.concat(later.stream(), earlier.stream())
            .map(ConsensusProtocol::name)
            .filter(name -> earlier.stream().noneMatch(one -> one.supersedes().equals(name)))
            .toList());
  }

  /** The base to use: the declared one, unless the course offers only others. */
  String baseFor(String declared) {
    return offered.isEmpty() || offered.contains(declared)
        ? declared
        : offered.get(offered.size() - 1);
  }

  /** True if a course hands out the reference of a protocol instead of teaching it. */
  static boolean usesReference(Path file, ConsensusProtocol protocol) {
    Fields course = course(file);
    List<Fields> labs = course.named("labs", "lab", "a lab");
    List<String> own = protocol.isPaxos() ? List.of(PART_A, PART_D) : List.of(protocol.name());
    return course.has(protocol.name())
        && !labs.isEmpty()
        && labs.stream().noneMatch(one -> own.contains(text(one, "lab")));
  }

  static boolean handsOut(Path file, ConsensusProtocol protocol) {
    return course(file).has(protocol.name());
  }

  /**
   * The course's fields; empty if the file is missing or invalid. Its full parser reports errors.
   */
  private static Fields course(Path file) {
    try {
      String text =
          Files.isRegularFile(file) ? DecodedText.of(Files.readAllBytes(file)).text() : "{}";
      return JsonFile.read(FILE, text, fields -> fields);
    } catch (IOException | IllegalArgumentException e) {
      return JsonFile.read(FILE, "{}", fields -> fields);
    }
  }

  private static String text(Fields object, String field) {
    return Objects.requireNonNullElse(object.text(field), "").toLowerCase(Locale.ROOT);
  }
}
