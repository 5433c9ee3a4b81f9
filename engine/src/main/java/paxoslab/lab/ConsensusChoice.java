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
import paxoslab.util.TextDecoder;

/**
 * The consensus protocols that a course offers as the <i>base</i> of one lab, that is, to replicate
 * the lab's servers. If {@code course.json} names one in a field {@code "on"}, only that one is
 * offered. Otherwise they are the protocols that the course teaches, or whose reference solution it
 * hands out.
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
  static ConsensusChoice read(Path file, String lab, Path root) {
    Fields course = readCourse(file);
    List<Fields> labs = course.abbreviatedItems("labs", "lab", "a lab");
    // The lab's own "on" overrides the one for the whole course.
    Stream<Fields> labEntries =
        labs.stream().filter(entry -> lowerCaseField(entry, "lab").equals(lab));
    Optional<String> explicitBase =
        Stream.concat(labEntries, Stream.of(course))
            .map(fields -> lowerCaseField(fields, "on"))
            .filter(on -> !on.isEmpty())
            .findFirst();
    if (explicitBase.isPresent()) {
      return only(explicitBase.get());
    }
    List<String> taught =
        labs.stream()
            .map(entry -> lowerCaseField(entry, "lab"))
            .map(name -> name.equals(PART_A) ? Role.PAXOS : name)
            .toList();
    List<ConsensusProtocol> available =
        ConsensusProtocol.all(root).stream()
            .filter(protocol -> course.has(protocol.name()) || taught.contains(protocol.name()))
            .toList();
    return new ConsensusChoice(rank(available, taught, lab));
  }

  /**
   * Orders protocols from least to most preferred: those taught after the lab, those taught before
   * it, and those that are only handed out. A protocol is left out if students already have one
   * that supersedes it.
   *
   * @param taught the course's labs, in order
   */
  private static List<String> rank(
      List<ConsensusProtocol> protocols, List<String> taught, String lab) {
    int labPosition = taught.contains(lab) ? taught.indexOf(lab) : taught.size();
    List<ConsensusProtocol> earlier = new ArrayList<>();
    List<ConsensusProtocol> later = new ArrayList<>();
    for (ConsensusProtocol protocol : protocols) {
      // A protocol that is only handed out has the index -1, so it counts as earlier.
      if (taught.indexOf(protocol.name()) < labPosition) {
        earlier.add(protocol);
      } else {
        later.add(protocol);
      }
    }
    earlier.sort(
        Comparator.comparingInt(protocol ->
            taught.contains(protocol.name()) ? taught.indexOf(protocol.name()) : labPosition));
    return Stream.concat(later.stream(), earlier.stream())
        .map(ConsensusProtocol::name)
        .filter(name -> earlier.stream().noneMatch(protocol -> name.equals(protocol.supersedes())))
        .toList();
  }

  /** The base to use: the declared one, unless the course offers only others. */
  String baseFor(String declared) {
    return offered.isEmpty() || offered.contains(declared) ? declared : offered.getLast();
  }

  /** True if a course hands out the reference of a protocol instead of teaching it. */
  static boolean usesReference(Path file, ConsensusProtocol protocol) {
    Fields course = readCourse(file);
    List<Fields> labs = course.abbreviatedItems("labs", "lab", "a lab");
    List<String> teachingLabs =
        protocol.isPaxos() ? List.of(PART_A, PART_D) : List.of(protocol.name());
    return course.has(protocol.name())
        && !labs.isEmpty()
        && labs.stream().noneMatch(entry -> teachingLabs.contains(lowerCaseField(entry, "lab")));
  }

  /** True if students get a protocol's reference solution, as with {@code "raft": "reference"}. */
  static boolean handsOut(Path file, ConsensusProtocol protocol) {
    return readCourse(file).has(protocol.name());
  }

  /**
   * Reads the course's fields. A missing or invalid file counts as empty, because the full parser
   * of {@code course.json} reports its errors.
   */
  private static Fields readCourse(Path file) {
    try {
      String text = Files.isRegularFile(file) ? TextDecoder.read(file) : "{}";
      return JsonFile.read(FILE, text, fields -> fields);
    } catch (IOException | IllegalArgumentException _) {
      return JsonFile.read(FILE, "{}", fields -> fields);
    }
  }

  private static String lowerCaseField(Fields object, String field) {
    return Objects.requireNonNullElse(object.text(field), "").toLowerCase(Locale.ROOT);
  }
}
