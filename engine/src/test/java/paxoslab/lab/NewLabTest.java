package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.GuidingQuestion;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.runner.ExplorationTests;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.LabKit;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionRole;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceHash;

@Tag("slow")
class NewLabTest {
  @TempDir private Path root;

  @BeforeEach
  void copyTemplate() throws IOException {
    Path template = Path.of(Labs.FOLDER, NewLab.TEMPLATE);
    Files.createDirectories(root.resolve(Labs.FOLDER));
    Files.copy(ProjectRoot.ofProcess().resolve(template), root.resolve(template));
  }

  private InstalledLab lab() throws IOException {
    NewLab.write("lock", root, root);
    return Labs.find("lock", root);
  }

  @Test
  void newLabPassesItsTestsUnchanged() throws IOException {
    InstalledLab lab = lab();
    assertThat(lab.title()).isEqualTo("Lock");
    Solution staff = SolutionCompiler.compile(lab.sources("reference", root));
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(staff, pool);
      assertThat(LessonMethod.of(lab))
          .hasSize(3)
          .allMatch(lesson -> runner.run(lesson, RunOptions.defaults()).passed());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void swarmSendsUnusualStringsOnlyToALabThatAsks(boolean asks) throws IOException {
    NewLab.write("lock", root, root);
    Path server = root.resolve("labs/lock/reference/LockServer.java");
    Files.writeString(
        server,
        Files.readString(server).replace("text = args.text();", "text = args.text().strip();"));
    if (!asks) {
      Path declaration = root.resolve("labs/lock/LockLab.java");
      Files.writeString(
          declaration,
          Files.readString(declaration)
              .replaceFirst("@Override\\s+public Set<SwarmExtra>[^}]*}", ""));
    }
    InstalledLab lab = Labs.find("lock", root);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(lab.sources("reference", root)), pool);
      assertThat(runner.run(ExplorationTests.withoutCrashes(lab), 4).passed()).isEqualTo(!asks);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Lock", "my-lab", "paxoslab", "class", "java", "", "../lock", "lock/two"})
  void invalidPackageNameIsRejected(String name) {
    assertThatThrownBy(() -> NewLab.write(name, root, root))
        .isInstanceOf(SolutionException.class)
        .hasMessageContaining("small letters and digits");
    assertThat(Labs.names(root)).isEmpty();
  }

  @Test
  void serverThatKeepsNothingOnItsDiskForgetsInACrash() throws IOException {
    NewLab.write("lock", root, root);
    String lesson =
        """
        package lock;

        import lock.api.LockUser;
        import paxoslab.junit.*;

        class CrashLessons {
          @Lesson(id = "H09")
          void crash(@Servers(value = 1, clients = 1) Service<LockUser> service) {
            service.client(0).ask(c -> c.swap("a"));
            service.await();
            service.crash(0);
            service.run(java.time.Duration.ofSeconds(1));
            service.restart(0);
            service.client(0).ask(c -> c.swap("b"));
            service.await();
          }
        }
        """;
    Files.writeString(root.resolve("labs/lock/CrashLessons.java"), lesson);
    InstalledLab lab = Labs.find("lock", root);
    LessonMethod crash =
        LessonMethod.of(lab).stream().filter(l -> l.id().equals("H09")).findFirst().orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      Solution staff = SolutionCompiler.compile(lab.sources("reference", root));
      assertThat(new LessonRunner(staff, pool).run(crash, 1).failure())
          .hasValueSatisfying(finding ->
              assertThat(finding.text())
                  .startsWith("Lost write: c0's swap(\"b\") returned \"\" instead of \"a\""));
      searchCrashesItToo(lab, new LessonRunner(staff, pool));
    }
  }

  private static void searchCrashesItToo(InstalledLab lab, LessonRunner runner) {
    assertThat(ExplorationTests.crashingServerKinds(lab, runner)).containsExactly("LockServer");
    LessonMethod any = ExplorationTests.withCrashes(lab.withCrashableServers(Set.of("LockServer")));
    SeedRun forgot =
        LongStream.range(1, 20)
            .mapToObj(seed -> runner.run(any, seed))
            .filter(run -> !run.passed())
            .findFirst()
            .orElseThrow();
    assertThat(forgot.trace().events()).hasAtLeastOneElementOfType(TraceEvent.Restart.class);
    LessonMethod replayed = ExplorationTests.withCrashes(lab);
    assertThat(TraceHash.of(runner.replay(replayed, forgot.trace()).trace()))
        .isEqualTo(TraceHash.of(forgot.trace()));

    LessonMethod spared =
        ExplorationTests.withCrashes(lab.withCrashableServers(Set.of("AnotherServer")));
    assertThat(LongStream.range(1, 20)).allMatch(seed -> runner.run(spared, seed).passed());
  }

  @Test
  void existingLabIsNotOverwritten() throws IOException {
    InstalledLab lab = lab();
    Files.writeString(lab.folder().resolve("handout.md"), "# Mine\n");
    assertThatThrownBy(() -> NewLab.write("lock", root, root))
        .hasMessageContaining("is there already");
    assertThat(lab.folder().resolve("handout.md")).hasContent("# Mine");
  }

  @Test
  void twoNewLabsGetDifferentTestIds() throws IOException {
    InstalledLab lock = lab();
    NewLab.write("queue", root, root);
    assertThat(LessonMethod.of(lock)).extracting(LessonMethod::id).contains("H01");
    assertThat(LessonMethod.of(Labs.find("queue", root)))
        .extracting(LessonMethod::id)
        .containsExactly("I01", "I02", "I03");
    NewLab.write("tickets", root, root);
    assertThat(LessonMethod.of(Labs.find("tickets", root)))
        .first()
        .returns("T01", LessonMethod::id);
  }

  @ParameterizedTest
  @CsvSource({"'java.util.List<java.util.Map<?, ?>>', Map", "java.math.BigInteger, BigInteger"})
  void unsendableMessageFieldIsReportedOnLoading(String type, String named) throws IOException {
    NewLab.write("lock", root, root);
    Path reply = root.resolve("labs/lock/api/SwapReply.java");
    String source = Files.readString(reply);
    Files.writeString(reply, source.replace("String before", "String before, " + type + " all"));
    assertThatThrownBy(() -> Labs.find("lock", root))
        .hasMessageStartingWith(
            "labs/lock: SwapReply.all holds a " + named + ", which can't be sent; use");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          words;   taken;                   'also if free is false; add " | " and the words for false, or {free}'
          words;   '{before} | by {owner}';   it has no {owner}, but {before}, {free}
          leaders; '{before} leads';        write "{server} leads term {number}"
          columns; 'held {before} by {free}'; write "head {part}", "head {part} in {term}", "log {entries} after {number}" or "log {value} at {slot} in {ballot}"
          columns; 'holds {key}';           it has no {key}, but {before}, {free}
          """)
  void invalidTemplateIsReportedWithTheAllowedForms(String method, String sentence, String reason)
      throws IOException {
    NewLab.write("lock", root, root);
    Path reply = root.resolve("labs/lock/api/SwapReply.java");
    Files.writeString(
        reply, Files.readString(reply).replace("String before", "String before, boolean free"));
    Path file = root.resolve("labs/lock/LockLab.java");
    String head = "public final class LockLab implements Lab {";
    String declared =
        """
        @Override
        public java.util.Map<Class<? extends Record>, String> %s() {
          return java.util.Map.of(lock.api.SwapReply.class, "%s");
        }
        """
            .formatted(method, sentence);
    Files.writeString(file, Files.readString(file).replace(head, head + declared));
    assertThatThrownBy(() -> Labs.find("lock", root))
        .hasMessage(
            "labs/lock: %s() says \"%s\" of SwapReply; %s".formatted(method, sentence, reason));
  }

  @ParameterizedTest
  @CsvSource({"Coordinator, co0", "Participant, p0"})
  void serverIsNeverNamedLikeAClient(String kind, String name) {
    SolutionRole singleServer = SolutionRole.ofLab(kind, Runnable.class, 1, 0);
    SolutionRole others = SolutionRole.ofLab("Server", Runnable.class, 0, 0);
    LabKit kit = new LabKit("lock", List.of(singleServer, others), List.of(others), Map.of());
    assertThat(kit.serverNames(3)).containsExactly(name, "s0", "s1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          LockLab() { throw new RuntimeException("no words"); } | can't be made: java.lang.RuntimeException: no words
          static int number = Integer.parseInt("one");          | can't be made: java.lang.NumberFormatException
          LockLab(int number) {}                                | needs a constructor without parameters
          """)
  void labThatCannotBeInstantiatedIsReportedWithTheCause(String code, String reason)
      throws IOException {
    NewLab.write("lock", root, root);
    Path file = root.resolve("labs/lock/LockLab.java");
    String head = "public final class LockLab implements Lab {";
    Files.writeString(file, Files.readString(file).replace(head, head + code));
    assertThatThrownBy(() -> Labs.find("lock", root))
        .hasMessageStartingWith("labs/lock: LockLab " + reason);
  }

  @Test
  void submissionInALabsFolderIsNamed() throws IOException {
    NewLab.write("stack", root, root);
    Path file = root.resolve("labs/stack/submissions/ada/Server.java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, "package paxoslab.student.stack; class Server {}");

    assertThatThrownBy(() -> Labs.find("stack", root))
        .isInstanceOf(SolutionException.class)
        .hasMessageContaining("submissions/ada/Server.java");
  }

  @Test
  void handoutAndSourcesMayHaveAnyEncoding() throws IOException {
    InstalledLab lock = lab();
    Charset latin = StandardCharsets.ISO_8859_1;
    String title = "Z\u00e4hler";
    NewLab.write("queue", root, root);
    Files.write(root.resolve("labs/queue/handout.md"), ("# " + title).getBytes(latin));
    assertThat(Labs.find("queue", root).title()).isEqualTo(title);

    Path notes = lock.folder().resolve("Notes.java");
    Files.write(notes, ("class Notes { String title = \"" + title + "\"; }").getBytes(latin));
    assertThat(NewLab.write("line", root, root)).isNotEmpty();
    assertThat(LabLoader.readSources(lock.folder(), List.of(notes)).get("Notes.java"))
        .contains(title);
    byte[] compiled =
        HarnessCompiler.compileAgainst(List.of(), "lessons/src", lock.folder(), List.of(notes))
            .get("Notes");
    assertThat(new String(compiled, StandardCharsets.UTF_8)).contains(title);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a link needs a privilege")
  void folderMayBeALinkAndHoldAnEditorsCopies() throws IOException {
    InstalledLab lock = lab();
    Path away = Files.move(lock.folder(), root.resolve("away"));
    Files.createSymbolicLink(lock.folder(), away);
    Path hidden = Files.createDirectories(away.resolve(".history"));
    Files.writeString(hidden.resolve("LockLab_1.java"), "a copy that is out of date");

    assertThat(LabLoader.load(lock.folder(), root).classes()).hasSameSizeAs(lock.classes());
  }

  @Test
  void errorForAMissingLabListsTheExistingOnes() throws IOException {
    lab();
    assertThatThrownBy(() -> Labs.find("look", root))
        .hasMessage("no lab look in the folder labs; the labs there: lock");
  }

  @Test
  void modelThatLacksAnOperationIsRejected() throws IOException {
    NewLab.write("lock", root, root);
    Path file = root.resolve("labs/lock/LockLab.java");
    Files.writeString(file, Files.readString(file).replace("After swap(", "After change("));
    assertThatThrownBy(() -> Labs.find("lock", root))
        .hasMessage(
            "labs/lock: the model Held needs a method \"After swap(String)\", as its clients have"
                + " one");
  }

  @Test
  void reportAsksAboutIdsIfAClientRenumbersItsRetries() throws IOException {
    InstalledLab lab = lab();
    Path client = root.resolve("labs/lock/reference/LockClient.java");
    String source = Files.readString(client);
    assertThat(source).contains("env.call(servers.get(0), request)");
    Files.writeString(
        client,
        source.replace(
            "env.call(servers.get(0), request)",
            "env.call(servers.get(0), new SwapArgs(me, ++operations, text))"));
    LessonMethod replyIsLost = LessonMethod.of(lab).get(1);
    try (CarrierPool pool = new CarrierPool()) {
      Solution wrong = SolutionCompiler.compile(lab.sources("reference", root));
      SeedRun run = new LessonRunner(wrong, pool).run(replyIsLost, 1);
      Finding finding = run.failure().orElseThrow();
      assertThat(finding.text()).contains("more than once", "different opIds");
      assertThat(GuidingQuestion.compose(finding, new TraceIndex(run.trace())))
          .isEqualTo(
              "What does c0 change in its request when it retries, and what must stay the"
                  + " same?");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          return null;                  | returned null; each operation needs a next state
          return After.of(null, text);  | returned no state; each operation needs a next state
          throw new RuntimeException(); | failed: java.lang.RuntimeException
          log.add(other); return After.of(this, text); | changes the state that it begins with
          """)
  void modelThatBreaksItsContractIsNamed(String body, String reason) throws IOException {
    NewLab.write("lock", root, root);
    Path file = root.resolve("labs/lock/LockLab.java");
    String source = Files.readString(file);
    Files.writeString(
        file,
        source
            .replace("return After.of(new Held(other), text);", body)
            .replace(
                "record Held(String text)", "record Held(String text, java.util.List<String> log)")
            .replace("new Held(\"\")", "new Held(\"\", new java.util.ArrayList<>())"));
    InstalledLab lab = Labs.find("lock", root);
    Solution staff = SolutionCompiler.compile(lab.sources("reference", root));
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(staff, pool).run(LessonMethod.of(lab).getFirst(), 1);
      assertThat(run.failure().orElseThrow().text())
          .startsWith("labs/lock: the model's swap " + reason);
    }
  }

  @Test
  void studentDeclaredMessageIsRejectedWithItsLine() throws IOException {
    Sources staff = lab().sources("reference", root);
    String own =
        """
        package lock.reference;

        record Hello(String text) implements paxoslab.api.Request<Hello> {}
        """;
    Map<String, String> files = new TreeMap<>(staff.files());
    files.put("Hello.java", own);
    Solution solution =
        SolutionCompiler.compile(
            new Sources("ada", staff.packageName(), files, staff.leftOut(), staff.kit()));
    assertThat(solution.refusals())
        .singleElement()
        .hasToString(
            "Hello.java:3: a message type of your own is forbidden; send only the lab's: lock.api");
  }

  @Test
  void stubThatDoesNotCompileIsNamedWithItsFolder() throws IOException {
    InstalledLab lab = lab();
    Path stub = root.resolve("labs/lock/stub/LockServer.java");
    Files.writeString(stub, Files.readString(stub).replace("SwapReply swap", "SwapReply change"));
    assertThatThrownBy(() -> SolutionCompiler.compile(lab.sources("skeleton", root)))
        .hasMessageStartingWith("skeleton in labs/lock/stub: does not compile");
  }

  @Test
  void solutionOfAnotherLabFailsAsNotImplemented() throws IOException {
    InstalledLab lab = lab();
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run =
          new LessonRunner(GoodPeer.solution(), pool).run(LessonMethod.of(lab).getFirst(), 1);
      assertThat(run.failure())
          .hasValueSatisfying(f -> assertThat(f.ruleId()).isEqualTo("not-implemented"));
    }
  }
}
