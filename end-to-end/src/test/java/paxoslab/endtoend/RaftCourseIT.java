package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A course without Paxos, from its release through the site's zip to the staff's package. */
@Tag("nightly")
class RaftCourseIT extends CourseScenario {
  RaftCourseIT() {
    super(new Solution("raft", "RaftServer.java", " && free && ", " && "), 12);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "raft", "leaveOut": "T05 T06 T07 T08 T09 T1 T2 T3"}]
        """);
  }

  @Override
  Terminal publish() throws IOException, InterruptedException {
    staff.succeed("./lab release ../release");
    String link = home.succeed("cat release/site/index.html").find("(?<=href=\")[^\"]+\\.zip");
    home.succeed("cp release/site/%s paxos-lab.zip".formatted(link));
    staff.succeed("./lab bundle --staff ../staff.zip");
    home.succeed("unzip -q staff.zip && mv paxos-lab-staff-* grader");
    home.succeed("mkdir -p grader/target/lab");
    return home.in("grader");
  }

  @Test
  @Order(5)
  void theStaffsPackageCompilesALabOnlyOnceItIsEdited() throws Exception {
    Terminal grader = home.in("grader");
    assertHasCompiledNoLab(grader);

    grader.succeed("echo 'not Java' >>labs/raft/RaftLab.java");

    assertThat(grader.run("./lab test").exitsWith(2).text()).contains("RaftLab.java:");
  }

  @Test
  @Order(6)
  void aStudentsEditedLabIsCachedWithoutTheEngine() throws Exception {
    Terminal student = home.in("student");
    student.succeed("rm -r target && echo '// edited' >>labs/raft/RaftLab.java");

    student.succeed("./lab submit");

    student.succeed("grep -qF raft.RaftLab target/lab/compiled-lab-raft*");
    student.run("grep -qF paxoslab.lab.Lab target/lab/compiled-lab-raft*").exitsWith(1);
  }
}
