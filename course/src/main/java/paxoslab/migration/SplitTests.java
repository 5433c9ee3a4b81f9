package paxoslab.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.config.JsonFile;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.migration.Assumption.Kind;

/**
 * The tests that releases had split from others, their <i>origins</i>. In folders of version 0,
 * such a test followed its origin's settings, unless the course file listed it. The table is final.
 */
final class SplitTests {
  private static final Map<String, String> PAIRS_BY_LAB =
      Map.ofEntries(
          Map.entry("A", "B27=B24 B30=B17 D14=D12 D20=D06 F25=F21 G10=G07"),
          Map.entry("B", "M20=M03 N13=N12 O10=O02"),
          Map.entry("D", "P10=P05 P11=P02 P12=P04 P20=P07 P21=P06 Q06=Q01 Q07=Q02 S07=S04"),
          Map.entry("backup", "V20=V06 V21=V10"),
          Map.entry("counter", "Z10=Z05"),
          Map.entry("design", "I14=I06 I20=I03 I21=I04"),
          Map.entry("kv", "J11=J10 J20=J03"),
          Map.entry("multipaxos", "H22=H14 H23=H10 H24=H12 H25=H19 H30=H05 H31=H09 H32=H11"),
          Map.entry("raft", "T26=T25 T27=T23 T28=T24 T30=T14 T31=T17 T32=T08"),
          Map.entry("shards", "W19=W17 W20=W10 W21=W14"),
          Map.entry("snapshots", "U11=U10 U12=U08 U20=U04"));

  private SplitTests() {}

  /** The ids of a lab's split tests, each with its origin's. */
  static Map<String, String> originsIn(String lab) {
    Map<String, String> origins = new LinkedHashMap<>();
    for (String pair : JsonFile.splitNames(PAIRS_BY_LAB.getOrDefault(lab, ""))) {
      origins.put(pair.substring(0, 3), pair.substring(4));
    }
    return origins;
  }

  /**
   * What may have been assumed for results whose rubric is unknown: any split test followed its
   * origin, unless a result has points for it.
   */
  static List<Assumption> possibleAssumptions(List<GradeResult> results, Set<String> labs) {
    Set<String> priced =
        results.stream()
            .flatMap(result -> result.parts().stream())
            .filter(part -> part.points() > 0)
            .map(PartResult::lesson)
            .collect(Collectors.toSet());

    List<Assumption> assumptions = new ArrayList<>();
    for (String lab : labs) {
      for (String test : originsIn(lab).keySet()) {
        if (!priced.contains(test)) {
          Stream.of(Kind.LEAVE_OUT, Kind.STAGES, Kind.POINTS, Kind.SECRET_POINTS)
              .forEach(kind -> assumptions.add(new Assumption(lab, test, kind)));
        }
      }
    }
    return assumptions;
  }
}
