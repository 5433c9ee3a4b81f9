package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.Lesson;
import paxoslab.scenario.Bounds;
import paxoslab.store.Part;

/**
 * Checks that each suite's rubric.json repeats its annotations, and which of the two counts if they
 * differ. With -Dlab.write=true, regenerates the files.
 */
class RubricFilesTest {
  private static final String REGENERATE_COMMAND =
      "mvn test -pl tests -am -Dtest=RubricFilesTest \"-Dlab.write=true\""
          + " \"-Dsurefire.failIfNoSpecifiedTests=false\"";

  private static final Method A01 = Part.A.lessons().get(0).method();

  @ParameterizedTest
  @EnumSource
  void theFileRepeatsTheAnnotations(Part part) throws IOException {
    Path folder = folderOf(part);
    String current = read(folder.resolve(Rubric.FILE));
    String expected = generate(part, current);
    if (Boolean.getBoolean("lab.write")) {
      Files.writeString(folder.resolve(Rubric.FILE), expected);
      Files.writeString(folder.resolve(Rubric.CHECKSUM_FILE), checksums(expected));
      return;
    }
    String checksums = read(folder.resolve(Rubric.CHECKSUM_FILE));
    assumeTrue(
        checksums.equals(checksums(current)) || Boolean.getBoolean("lab.ci"),
        "an instructor has edited the file");

    assertThat(current + checksums)
        .as("%s is outdated; to write it:\n%s", folder.resolve(Rubric.FILE), REGENERATE_COMMAND)
        .isEqualTo(expected + checksums(expected));
  }

  @Test
  void anEditedEntryOverridesOnlyItsOwnAnnotation() throws IOException {
    // The annotations of both tests have changed since this file was generated.
    String outdated = generatedPartA().replace("\"points\": 5,", "\"points\": 4,");
    String edited = outdated.replaceFirst("\"points\": 4,", "\"points\": 77,");
    Optional<Rubric> rubric = withChecksumsOf(outdated, edited);
    Method a02 = Part.A.lessons().get(1).method();

    assertThat(AnnotatedSettings.of(A01, rubric).points()).isEqualTo(77);
    assertThat(AnnotatedSettings.of(a02, rubric).points())
        .isEqualTo(a02.getAnnotation(Lesson.class).points());
  }

  @Test
  void editedBoundsAndLawsApplyToTestsWhoseEntriesAreUntouched() throws IOException {
    String generated = generatedPartA();
    String slower = generated.replace("\"minSeconds\": 10", "\"minSeconds\": 99");
    String stricter = generated.replace("\"max-law\": \"", "\"max-law\": \"A01 ");

    assertThat(AnnotatedSettings.of(A01, withChecksumsOf(generated, slower)).bounds().min())
        .isEqualTo(Duration.ofSeconds(99));
    assertThat(
            AnnotatedSettings.notedRules(
                A01.getAnnotation(Lesson.class), Rubric.read(Rubric.FILE, stricter).laws()))
        .contains("min-bound")
        .doesNotContain("max-law");
  }

  @Test
  void aTestCanBeDeletedWithoutEditingTheFile() throws IOException {
    Rubric rubric = withChecksumsOf(generatedPartA(), generatedPartA()).orElseThrow();

    assertThatCode(() -> rubric.requireAll(List.of("A01"))).doesNotThrowAnyException();
  }

  private static Optional<Rubric> withChecksumsOf(String generated, String text) {
    return Optional.of(Rubric.read(Rubric.FILE, text).withChecksums(checksums(generated)));
  }

  private static String generatedPartA() throws IOException {
    return generate(Part.A, read(folderOf(Part.A).resolve(Rubric.FILE)));
  }

  private static Path folderOf(Part part) {
    String packageName = part.lessons().get(0).method().getDeclaringClass().getPackageName();
    return ProjectRoot.ofProcess()
        .resolve("tests/src/main/resources")
        .resolve(packageName.replace('.', '/'));
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file).replace("\r\n", "\n");
  }

  private static String checksums(String rubric) {
    return Rubric.read(Rubric.FILE, rubric).entries().values().stream()
        .map(entry -> entry.checksum() + "\n")
        .collect(Collectors.joining());
  }

  /** Only the laws are written by hand, so they come from the current file. */
  private static String generate(Part part, String current) {
    Map<String, List<String>> entriesByTopic = new LinkedHashMap<>();
    long minSeconds = Bounds.USUAL.min().toSeconds();
    for (LessonMethod test : part.lessons()) {
      minSeconds = Math.max(minSeconds, test.method().getAnnotation(Lesson.class).minSeconds());
    }
    for (LessonMethod test : part.lessons()) {
      Rubric.Entry entry = AnnotatedSettings.of(test.method(), Optional.empty());
      String heading =
          "\"topic\": \"%s\",\n      \"stage\": %d".formatted(entry.topic(), entry.stage());
      entriesByTopic
          .computeIfAbsent(heading, key -> new ArrayList<>())
          .add(entryLine(test.method().getAnnotation(Lesson.class), minSeconds));
    }
    List<String> topics = new ArrayList<>();
    entriesByTopic.forEach(
        (heading, entries) ->
            topics.add(
                "    {\n      %s,\n      \"lessons\": [\n%s\n      ]\n    }"
                    .formatted(heading, String.join(",\n", entries))));
    return """
    {
      "bounds": {"decideSeconds": %d, "minSeconds": %d},
      %s"topics": [
    %s
      ]
    }
    """
        .formatted(
            Bounds.USUAL.decide().toSeconds(),
            minSeconds,
            current.substring(current.indexOf("\"laws\""), current.indexOf("\"topics\"")),
            String.join(",\n", topics));
  }

  private static String entryLine(Lesson test, long suiteMinSeconds) {
    StringBuilder line =
        new StringBuilder(
            "        {\"id\": \"%s\", \"title\": \"%s\", \"points\": %d, \"seeds\": %d"
                .formatted(test.id(), test.title(), test.points(), test.seeds()));
    if (test.decideSeconds() != 0) {
      line.append(", \"decideSeconds\": ").append(test.decideSeconds());
    }
    if (test.minSeconds() != 0 && test.minSeconds() != suiteMinSeconds) {
      line.append(", \"minSeconds\": ").append(test.minSeconds());
    }
    if (test.calls() != 0) {
      line.append(", \"calls\": ").append(test.calls());
    }
    if (test.partial()) {
      line.append(", \"partial\": true");
    }
    return line.append('}').toString();
  }
}
