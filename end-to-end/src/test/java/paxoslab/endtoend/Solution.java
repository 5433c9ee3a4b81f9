package paxoslab.endtoend;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A student's work on one lab: the reference in the students' package, with or without a bug.
 *
 * @param lab the part's letter or the lab's name
 * @param file the file of the bug
 * @param correct the passage that the bug replaces
 */
record Solution(String lab, String file, String correct, String buggy) {
  static final Solution PAXOS =
      new Solution("A", "Acceptor.java", "if (n < promised) {", "if (n < 0) {");
  static final Solution STORE =
      new Solution(
          "B",
          "KvServer.java",
          "return state.answer(op);",
          "return Optional.of(state.answer(op).orElse(\"\"));");

  private static final String STUDENT = "lab-skeleton/src/main/java/paxoslab/student/";
  private static final String STORE_FILES = "(Kv\\w+|Op|StateMachine)\\.java";

  void writeCorrect(Terminal staff, Terminal student) throws IOException {
    String reference =
        isPaxos() ? "reference-solution/src/main/java/paxoslab/reference" : "labs/%s/reference";
    try (Stream<Path> sources = Files.list(staff.folder().resolve(reference.formatted(lab)))) {
      for (Path source : sources.toList()) {
        String name = source.getFileName().toString();
        if (!name.equals("package-info.java") && !(lab.equals("A") && name.matches(STORE_FILES))) {
          student.write(
              path(name),
              Files.readString(source)
                  .replace("paxoslab.reference", "paxoslab.student")
                  .replace(lab + ".reference", "paxoslab.student." + lab));
        }
      }
    }
  }

  void writeDraft(Terminal staff, Terminal student) throws IOException {
    writeCorrect(staff, student);
    student.edit(path(file), correct, buggy);
  }

  private String path(String name) {
    return STUDENT + (isPaxos() ? "" : lab + "/") + name;
  }

  private boolean isPaxos() {
    return lab.length() == 1;
  }
}
