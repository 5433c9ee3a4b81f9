package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the handout says about Maven and editors, beyond a plain {@code mvn test}. */
@EndToEnd
@Tag("ci")
class MavenOptionsIT {
  private static final String PEER = "lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java";
  private static final String GRADED_TEST = "tests/java/paxoslab/graded/OneProposerLessons.java";
  private static final String OWN_TEST = "src/test/java/paxoslab/student/BallotTest.java";
  private static final String START =
      "throw new UnsupportedOperationException(\"not implemented yet: start\");";

  private Terminal staff;
  private Terminal student;

  @BeforeAll
  void handOut(Checkout checkout, @TempDir Path folder) throws Exception {
    staff = checkout.copyTo(folder);
    Checkout.bundle(staff);
    student = Checkout.handOut(staff);
  }

  @Test
  @Order(1)
  void theLauncherNeedsNoMaven() throws Exception {
    student.succeed(
        """
        mkdir ../bin
        for tool in java cat date dirname env find grep head mkdir mv nice readlink rm sed sh uname
        do ln -s "$(command -v $tool)" ../bin; done
        """);

    Screen screen = student.run("PATH=$PWD/../bin ./lab test --only A01").exitsWith(1);

    assertThat(screen.total()).isEqualTo(new Score(0, 5));
  }

  @Test
  @Order(2)
  void editingOrAddingATestDoesNotChangeTheGrade() throws Exception {
    student.succeed(
        "sed 's/void oneProposer(.*{/& if (System.out.printf(\"edited%n\") != null) return;/' "
            + (GRADED_TEST + " >edited && mv edited " + GRADED_TEST));
    student.write(
        OWN_TEST,
        """
        package paxoslab.student;

        class BallotTest {
          @org.junit.jupiter.api.Test
          void rises() {
            org.junit.jupiter.api.Assertions.fail("the ballot fell");
          }
        }
        """);

    for (String order : new String[] {"alphabetical", "reversealphabetical"}) {
      Screen screen = student.run("mvn test -Dsurefire.runOrder=" + order).exitsWith(1);

      assertThat(screen.total()).isEqualTo(new Score(0, 760));
      assertThat(screen.text())
          .containsSubsequence("Total", GRADED_TEST, "mvn test -Dtest=A\n")
          .containsSubsequence("Total", "BallotTest.java:6", "the ballot fell");
    }
  }

  @Test
  @Order(3)
  void anEditedTestClassSelectedByNameRunsUntilAnUpdateRestoresIt() throws Exception {
    Screen screen = student.run("mvn test '-Dtest=OneProposerLessons#oneProposer'");

    assertThat(screen.text()).containsPattern("(?m)^edited$").doesNotContain(" / 5");
    student.succeed("./lab update ../paxos-lab.zip");
    assertThat(student.read(GRADED_TEST)).doesNotContain("edited%n");
    assertThat(student.read(OWN_TEST)).contains("the ballot fell");
  }

  @Test
  @Order(4)
  void aPartAndJUnit6AreSelectedByTheirProperties() throws Exception {
    Screen screen = student.run("mvn test -Dlab.part=B -Djunit.version=6.0.3").exitsWith(1);

    assertThat(screen.total()).isEqualTo(new Score(0, 310));
    assertThat(screen.text()).contains("the ballot fell");
    assertThat(student.read("target/surefire-reports/TEST-paxoslab.cli.CourseLessons.xml"))
        .contains("junit-jupiter-engine-6.0.3.jar", "junit-platform-launcher-6.0.3.jar");
  }

  @Test
  @Order(5)
  void aTestThatIsSelectedByIdWaitsForADebuggerAndFailsWithTheStudentsLine() throws Exception {
    student.edit(PEER, START, "value = null; value.toString();");
    String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0";

    try (Terminal.Job maven =
        student.start("mvn test -Dtest=A01 -Dmaven.surefire.debug=" + agent)) {
      Screen waiting = student.awaitSuccess("grep 'Listening for' " + maven.log(), maven);
      // The JVM continues when the debugger leaves.
      student.succeed(
          "echo exit | $JAVA_HOME/bin/jdb -connect com.sun.jdi.SocketAttach:hostname=127.0.0.1,port="
              + waiting.find("(?<=address: )\\d+"));

      assertThat(maven.await().exitsWith(1).total()).isEqualTo(new Score(0, 5));
    }
    assertThat(student.read("target/surefire-reports/TEST-paxoslab.cli.CourseLessons.xml"))
        .containsOnlyOnce("<testcase ")
        .containsPattern("<testcase name=\"A01 .*One proposer]\".* time=\"(?!0(\\.0+)?\")")
        .contains("A01-1.jsonl", "at paxoslab.student.PaxosPeer.start(PaxosPeer.java:")
        .contains("at paxoslab.graded.OneProposerLessons.oneProposer(OneProposerLessons.java:");
    student.succeed("./lab why oneProposer");
  }

  @Test
  @Order(6)
  void aTraceIsReplayed() throws Exception {
    Screen screen = student.run("mvn test -Dlab.trace=target/lab/A01-1.jsonl").exitsWith(1);

    assertThat(screen.text()).contains("same trace", "NullPointerException");
  }

  @Tag("nightly")
  @Test
  @Order(7)
  void aWildcardAndFailFastGiveAPartialRun() throws Exception {
    assertThat(afterMaven("mvn test '-Dtest=A0*' -Dlab.failFast"))
        .contains("1 failed, 8 not run")
        .doesNotContain("Total");
  }

  @Tag("nightly")
  @Test
  @Order(8)
  void anInvalidOptionIsExplainedAfterMavensOutput() throws Exception {
    assertThat(afterMaven("mvn test -Dtest=A01 -Djunit.version=5.14.5")).contains("JUnit 5.14.5");
    assertThat(afterMaven("mvn test -Dtest=A99")).contains("no test A99");
    assertThat(afterMaven("mvn test -Dtest=A01 -Dlab.seeds=many")).contains("-Dlab.seeds=many");
  }

  @Test
  @Order(9)
  void rejectedCodeShowsTheGradersErrorAfterMavensOutput() throws Exception {
    // Maven compiles this, because its class path has JUnit.
    student.edit(PEER, "value.toString();", "org.junit.jupiter.api.Assertions.fail();");
    assertThat(afterMaven("mvn test -Dtest=A01"))
        .contains("PaxosPeer.java:", "org.junit.jupiter.api")
        .doesNotContain("Java 25");

    student.edit(PEER, "org.junit.jupiter.api.Assertions.fail();", "StableValue.of(1);");
    assertThat(afterMaven("mvn test -Dtest=A01")).contains("PaxosPeer.java:", "^", "Java 25");
    student.run("./lab why 1").exitsWith(2);
  }

  @Test
  @Order(10)
  void aCheckoutGradesTheReferenceUntilItsStubIsEdited() throws Exception {
    // Maven would otherwise compile the whole copied project again, twice.
    String maven = "mvn test -Dmaven.compiler.useIncrementalCompilation=false ";
    Screen untouched = staff.succeed(maven + "-Dlab.only=A01");
    assertThat(untouched.total()).isEqualTo(new Score(5, 5));
    assertThat(untouched.text()).containsPattern("graded +the reference");

    staff.edit(PEER, START, "");
    Screen edited = staff.run(maven + "-Dlab.grade").exitsWith(1);
    assertThat(edited.total()).isEqualTo(new Score(0, 760));
    staff.run("test -e engine/target/surefire-reports").exitsWith(1);
    assertThat(edited.text()).doesNotContainPattern("graded +the reference");
  }

  /** What a failing build prints below Maven's own last line. */
  private String afterMaven(String command) throws Exception {
    String text = student.run(command).exitsWith(1).text();
    return text.substring(Math.max(text.lastIndexOf("[ERROR]"), text.lastIndexOf("BUILD FAILURE")));
  }
}
