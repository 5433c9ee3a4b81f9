package paxoslab.bundle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.faults.FaultFile;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.Resources;

/** The texts and names that a student must not get: of classes, hidden lessons and faults. */
record StaffTexts(Runs runs, Set<String> types, Set<String> hidden, Set<String> faults, int files) {
  private static final String STAFF = "reference-solution/src";

  /** The tools for mutation testing, below that: they use the JDK as the harness does. */
  private static final String TOOLS = "mutation";

  /** The course's lessons that stay with the staff. */
  private static final String HIDDEN = "lessons/src/hidden";

  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*");

  private static final Pattern TITLE = Pattern.compile("title\\s*=\\s*\"([^\"]+)\"");

  /**
   * Test sources that hold peers. Their names decide: the harness's peers implement one interface
   * or another, or are texts of tests.
   */
  private static final Pattern PEERS = Pattern.compile("(?:Peers?|PeerSource)\\.java$");

  /** A title with fewer words could describe any Paxos. */
  private static final int TELLING_TITLE = 6;

  static StaffTexts of(Path root) throws IOException {
    Runs runs = new Runs();
    // The code that the interfaces make alike in every peer.
    runs.allow(Resources.text(StaffTexts.class, "common.txt"));
    allowStubs(runs, root.resolve(SolutionFinder.SKELETON_SOURCES));
    int files = 0;
    for (String folder : Stream.concat(Stream.of(STAFF), JarKind.testFolders()).toList()) {
      for (String file : ProjectFiles.found(root.resolve(folder))) {
        if (folder.equals(STAFF) ? !file.startsWith(TOOLS + "/") : PEERS.matcher(file).find()) {
          runs.guard(folder + "/" + file, FileTexts.read(root.resolve(folder).resolve(file)));
          files++;
        }
      }
    }
    for (String name : Labs.names(root)) {
      Path lab = root.resolve(Labs.FOLDER).resolve(name);
      // The code that the stub and the solution have in common.
      for (String folder : List.of(InstalledLab.STUB, InstalledLab.API)) {
        for (String file : ProjectFiles.found(lab.resolve(folder))) {
          runs.allow(FileTexts.read(lab.resolve(folder).resolve(file)));
        }
      }
    }
    for (String name : Labs.names(root)) {
      Path solution = root.resolve(Labs.FOLDER).resolve(name).resolve(InstalledLab.REFERENCE);
      for (String file : ProjectFiles.found(solution)) {
        runs.guard(name + "'s solution, " + file, FileTexts.read(solution.resolve(file)));
        files++;
      }
      for (String part : List.of("faults", "hidden")) {
        guardFiles(runs, root, Labs.FOLDER + "/" + name + "/" + part);
      }
    }
    guardFiles(runs, root, HIDDEN);
    guardFiles(runs, root, STAFF + "/" + TOOLS);
    Set<String> faults = new TreeSet<>();
    for (FaultFile fault : FaultFile.all(root.resolve(STAFF + "/faults"))) {
      faults.add(fault.name());
      guard(runs, fault);
    }
    Set<String> hidden = new TreeSet<>();
    for (String file : ProjectFiles.found(root.resolve(HIDDEN))) {
      hidden.add(typeOf(file));
      String text = FileTexts.read(root.resolve(HIDDEN).resolve(file));
      TITLE
          .matcher(text)
          .results()
          .forEach(title -> guardTitle(runs, "test " + HIDDEN + "/" + file, title.group(1)));
    }
    Set<String> types = types(root.resolve(SolutionFinder.REFERENCE_SOURCES));
    return new StaffTexts(runs, types, hidden, faults, files);
  }

  /**
   * Permits the code of untouched stubs, with which the tests' students begin too. Their comments
   * could hold anything, so they don't count.
   */
  private static void allowStubs(Runs runs, Path folder) throws IOException {
    for (String file : ProjectFiles.found(folder)) {
      String text = FileTexts.read(folder.resolve(file));
      if (file.endsWith(".java") && StubCheck.check(file, text).isEmpty()) {
        runs.allow(COMMENT.matcher(text).replaceAll(" "));
      }
    }
  }

  private static void guardFiles(Runs runs, Path root, String folder) throws IOException {
    for (String file : ProjectFiles.found(root.resolve(folder))) {
      runs.guardFile(folder + "/" + file, FileTexts.read(root.resolve(folder).resolve(file)));
    }
  }

  private static void guardTitle(Runs runs, String of, String title) {
    if (new TextTokens(title).size() >= TELLING_TITLE) {
      runs.guardPhrase("the title of " + of, title);
    }
  }

  private static void guard(Runs runs, FaultFile fault) {
    guardTitle(runs, "fault " + fault.name(), fault.title());
    for (FaultFile.Edit edit : fault.edits()) {
      runs.guard("fault " + fault.name() + ", find", edit.find());
      runs.guard("fault " + fault.name() + ", replace", edit.replace());
    }
  }

  private static String typeOf(String file) {
    return file.replaceFirst(".*/", "").replaceFirst("\\.java$", "");
  }

  private static Set<String> types(Path folder) throws IOException {
    return ProjectFiles.found(folder).stream()
        .map(StaffTexts::typeOf)
        .filter(type -> !type.equals("PaxosPeer") && !type.equals("package-info"))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
