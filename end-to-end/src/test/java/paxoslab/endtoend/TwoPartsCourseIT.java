package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A course of parts A and B. The student has written both, so part B is the one to grade. */
@Tag("nightly")
class TwoPartsCourseIT extends CourseScenario {
  TwoPartsCourseIT() {
    super(Solution.STORE, 65);
  }

  @Override
  void setUp(Terminal instructor) throws IOException {
    writeCourse(
        instructor,
        """
        "labs": [{"lab": "A", "leaveOut": "%s"}, {"lab": "B", "leaveOut": "M N O"}]
        """
            .formatted(MOST_OF_A));
  }

  @Override
  int pointsOfFirstLab() {
    return 70;
  }

  /** Zoe submits part A on time, and a month later part B, whose zip has part A again. */
  @Test
  @Order(5)
  void gradingInShardsKeepsTheEarlierPartsGradeAndAllowsAnAppeal() throws Exception {
    home.write(
        "term.json",
        """
        {"late": {"percentPerDay": 10}, "solo": {"peers": 0}, "labs": [
          {"lab": "A", "weight": 60, "due": "2020-10-29T23:59:00Z", "leaveOut": "%s B0"},
          {"lab": "B", "weight": 40, "due": "2020-11-30T23:59:00Z", "leaveOut": "K02 K03 K04 K05 L M N O S"}]}
        """
            .formatted(MOST_OF_A));
    home.write("october.csv", "submission,submitted\nzoe,2020-10-28T10:00Z\n");
    home.write("november.csv", "submission,submitted\nzoe,2020-11-29T10:00Z\n");
    home.succeed("unzip -q submissions/zoe.zip -x '*Kv*' -d zoe");
    String grade = "./lab grade --no-sandbox --rubric ../term.json ";
    staff.succeed(grade + "../zoe --roster ../october.csv --out ../term");
    staff.succeed(grade + "../submissions/zoe.zip --shard 1/2 --out ../part1");
    staff.succeed(grade + "../submissions/zoe.zip --shard 2/2 --out ../part2");

    String merge = "./lab grade --lab B --roster ../november.csv --out ../term --merge ../part2";
    assertThat(staff.run(merge).exitsWith(1).text()).contains("1/2");
    staff.succeed(merge + " ../part1");
    assertThat(home.read("term/grades.csv")).contains("zoe,,60,40,100");

    home.write("term/labs/A/changes.csv", "student,points,reason\nzoe,+1,Appeal\n");
    staff.succeed("./lab grade --out ../term");
    assertThat(home.read("term/grades.csv")).contains("zoe,,72,40,112");
  }
}
