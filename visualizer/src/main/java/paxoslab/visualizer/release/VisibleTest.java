package paxoslab.visualizer.release;

import java.nio.file.Path;
import java.util.List;
import paxoslab.cli.bundle.BundledCourse;
import paxoslab.report.TestSource;
import paxoslab.runner.LessonMethod;
import paxoslab.store.Assignment;

/**
 * A test that students can read.
 *
 * @param path its source in the students' tree
 * @param line the line of its method there, from 1
 */
record VisibleTest(String id, String title, String topic, String method, String path, int line) {
  /** The tests of a lab that count, aren't hidden, and have their source in the students' tree. */
  static List<VisibleTest> of(String lab, BundledCourse course, Path studentsFolder) {
    return course.course().points(Assignment.of(lab, course.root())).shown().lessons().stream()
        .flatMap(test ->
            TestSource.locate(test, studentsFolder).stream()
                .map(source -> of(test, source, studentsFolder)))
        .toList();
  }

  private static VisibleTest of(LessonMethod test, TestSource source, Path studentsFolder) {
    return new VisibleTest(
        test.id(),
        test.title(),
        test.topicTitle(),
        test.method().getDeclaringClass().getSimpleName() + "." + test.method().getName(),
        studentsFolder.relativize(source.file()).toString().replace('\\', '/'),
        source.line().orElse(1));
  }

  /** Its address, relative to the site's folder. */
  String address() {
    return SiteHtml.url(MarkdownPages.pageOf(path)) + SiteHtml.fragment(id);
  }
}
