package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.solution.Sources;

/** An edit that the handout allows, and that changes nothing in what a solution sends. */
enum HarmlessHabit {
  /** Each peer and server has a task that wakes every 10 ms, and does nothing. */
  IDLE_LOOP,
  /** The public methods, such as handlers, print their first argument. */
  PRINTING,
  /** An enum has a table that is only read, but that the scan can't prove constant. */
  CONSTANT_TABLE,
  /** A class has a table of 3 MB that is only read, but that the scan can't prove constant. */
  LARGE_TABLE,

  /** Two static initializers form a cycle, which some nodes enter at each class. */
  INITIALIZER_CYCLE,

  /** The public methods that never wait are {@code synchronized}. */
  SYNCHRONIZED;

  private static final Pattern NODE_FILE = Pattern.compile("\\w+(Peer|Server)\\.java");
  private static final Pattern CONSTRUCTOR =
      Pattern.compile("public \\w+(Peer|Server)\\([^)]*Env env\\) \\{(?!\\s*this\\()");

  /** Group 1 is the method's name, and groups 2 and 3 are its first parameter's type and name. */
  private static final Pattern PUBLIC_METHOD =
      Pattern.compile("public [\\w.<>]+ (\\w+)\\((?:([\\w.]+) (\\w+))?[^)]*\\) \\{");

  /** The methods of Paxos's application and of a state machine. */
  private static final Set<String> MUST_NOT_WAIT =
      Set.of("start", "status", "done", "max", "min", "kill", "apply", "save", "restore");

  /** The handlers of Paxos and Raft, which wait only in the solution's own code. */
  private static final Set<String> PEER_HANDLERS =
      Set.of("prepare", "accept", "choose", "updateDoneSeqs", "requestVote", "appendEntries");

  private static final Pattern INDEX_PARAMETER = Pattern.compile("int (\\w+)");

  private static final String TABLE =
      """
      package %s;
      import java.util.*;
      enum Mood {
        CALM, BUSY;
        static final Map<Mood, Set<Mood>> NEXT =
            Map.of(CALM, EnumSet.of(BUSY), BUSY, EnumSet.allOf(Mood.class));
        void checkChangeTo(Mood next) {
          if (!NEXT.get(this).contains(next)) throw new IllegalStateException();
        }
      }
      """;

  private static final String LARGE =
      """
      package %s;
      class Sieve {
        static final boolean[] COMPOSITE = new boolean[3_000_000];
        static boolean lookUp(boolean[] table, int index) { return table[index]; }
      }
      """;

  /** Loaded afresh, the class that is used first gets 2, and the other one 1. */
  private static final String CYCLE =
      """
      package %s;
      class Cycle {
        static class Left { static final int N = Right.N + 1; }
        static class Right { static final int N = Left.N + 1; }
        static void enter(boolean left) {
          if ((left ? Left.N : Right.N) != 2) throw new IllegalStateException();
        }
      }
      """;

  /** The sources with these habits. */
  static Sources applyAll(List<HarmlessHabit> habits, Sources sources) {
    Sources edited = sources;
    for (HarmlessHabit habit : habits) {
      edited = habit.applyTo(edited);
    }
    return edited;
  }

  private Sources applyTo(Sources sources) {
    Set<String> mayWait = WaitingMethods.in(sources.files().values());
    Map<String, String> files = new TreeMap<>(sources.files());
    files.replaceAll(
        (file, text) -> NODE_FILE.matcher(file).matches() ? edit(text, mayWait) : text);
    assertThat(files).as("the files with %s", this).isNotEqualTo(sources.files());
    switch (this) {
      case CONSTANT_TABLE -> files.put("Mood.java", TABLE.formatted(sources.packageName()));
      case LARGE_TABLE -> files.put("Sieve.java", LARGE.formatted(sources.packageName()));
      case INITIALIZER_CYCLE -> files.put("Cycle.java", CYCLE.formatted(sources.packageName()));
      case IDLE_LOOP, PRINTING, SYNCHRONIZED -> {}
    }
    return sources.with(sources.name(), files);
  }

  private String edit(String text, Set<String> mayWait) {
    return switch (this) {
      case IDLE_LOOP ->
          beginConstructor(
              text,
              "env.spawn(() -> { while (true) { env.sleep(java.time.Duration.ofMillis(10)); } });");
      case CONSTANT_TABLE -> beginConstructor(text, "Mood.CALM.checkChangeTo(Mood.BUSY);");
      case LARGE_TABLE -> beginConstructor(text, "Sieve.lookUp(Sieve.COMPOSITE, 7);");
      case INITIALIZER_CYCLE ->
          CONSTRUCTOR
              .matcher(text)
              .replaceAll(constructor -> "$0 Cycle.enter(%s);".formatted(isFirstNode(constructor)));
      case PRINTING -> PUBLIC_METHOD.matcher(text).replaceAll(HarmlessHabit::printing);
      case SYNCHRONIZED ->
          PUBLIC_METHOD
              .matcher(beginConstructor(text, "synchronized (this) {}"))
              .replaceAll(method -> neverWaits(method, mayWait) ? "synchronized $0" : "$0");
    };
  }

  private static String printing(MatchResult method) {
    // The simulator polls status after every turn, so its output would take most of the time.
    boolean isSilent = method.group(3) == null || method.group(1).equals("status");
    return isSilent ? "$0" : "$0 System.out.println(\"$1: \" + $3);";
  }

  /** An expression that is true in the constructor of the node with index 0. */
  private static String isFirstNode(MatchResult constructor) {
    Matcher index = INDEX_PARAMETER.matcher(constructor.group());
    return index.find() ? index.group(1) + " == 0" : "true";
  }

  private static boolean neverWaits(MatchResult method, Set<String> mayWait) {
    String name = method.group(1);
    return MUST_NOT_WAIT.contains(name)
        || (PEER_HANDLERS.contains(name) && !mayWait.contains(name));
  }

  private static String beginConstructor(String text, String statement) {
    return CONSTRUCTOR.matcher(text).replaceAll("$0 " + statement);
  }
}
