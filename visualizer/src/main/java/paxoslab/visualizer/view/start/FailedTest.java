package paxoslab.visualizer.view.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.report.FailedTests;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.file.TraceFile;

/** A test that failed when it last ran, with the trace that shows it. */
record FailedTest(Header header, Path trace) {
  /** The first failures in the tests' output folder, beginning with those of the latest report. */
  static List<FailedTest> readAll(Path output, int limit) {
    List<FailedTest> failures = new ArrayList<>();
    try {
      for (Path trace : FailedTests.in(output).traces().stream().limit(limit).toList()) {
        failures.add(new FailedTest(TraceFile.header(trace), trace));
      }
    } catch (IOException _) {
      // A damaged file must not keep the start page from opening. The next test run replaces it.
    }
    return failures;
  }
}
