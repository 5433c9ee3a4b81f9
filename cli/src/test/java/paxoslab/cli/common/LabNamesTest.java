package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.TopicNames;
import paxoslab.store.Part;

/** A user may type whatever a message calls a lab or a topic. */
class LabNamesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @Test
  void everyLabIsFoundByItsTitleAndInAnyCase() {
    for (LabContents lab : LabContents.all(ROOT)) {
      assertThat(List.of(lab.title(), lab.name().toUpperCase(Locale.ROOT), lab.name()))
          .allSatisfy(name -> assertThat(LabNames.canonical(name, ROOT)).isEqualTo(lab.name()));
    }
    assertThat(LabNames.canonical("lab raft", ROOT)).isEqualTo("raft");
    assertThat(LabNames.canonical("rafts", ROOT)).isEqualTo("rafts");
  }

  @Test
  void everyPartIsFoundByItsLabels() {
    for (Part part : Part.values()) {
      assertThat(List.of(part.label(), part.capitalizedLabel(), part.title()))
          .allSatisfy(
              name -> assertThat(CourseFile.DEFAULT.resolveLab(name, ROOT)).isEqualTo(part));
    }
  }

  @Test
  void everyTopicOfAPartSelectsExactlyItsTests() {
    for (Part part : Part.values()) {
      for (LessonMethod test : part.lessons()) {
        List<LessonMethod> topic =
            part.lessons().stream().filter(other -> other.topic().equals(test.topic())).toList();
        assertThat(List.of(test.topicTitle(), TopicNames.argumentFor(test)))
            .allSatisfy(
                name -> assertThat(LessonMethod.named(name, part.lessons())).isEqualTo(topic));
      }
    }
  }
}
