package paxoslab.visualizer.release;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import paxoslab.util.Resources;

/**
 * Collects what the site's search can find, and writes it with the search's scripts. Each page adds
 * its own text, so nothing can be found that the site doesn't show.
 *
 * <p>The index and the library are classic scripts, because a page that is opened from a folder may
 * neither fetch a file nor import a module.
 */
final class SearchIndex {
  static final String FOLDER = "search/";

  /** Where the library's licence is published. */
  static final String LICENCE = FOLDER + "fuse-licence.txt";

  private static final String WEBJAR = "/META-INF/resources/webjars/fuse.js/";
  private static final String WEBJAR_POM = "/META-INF/maven/org.webjars.npm/fuse.js/pom.properties";

  /** Of equally good results, those of an earlier kind come first. */
  enum Kind {
    RULE,
    HANDOUT,
    TEST,
    LECTURE,
    SOURCE
  }

  /**
   * A place that the search can lead to.
   *
   * @param address relative to the site's folder
   * @param lab the name of the lab that it belongs to, if any
   * @param context the title of its page or lab
   * @param title a heading, or the id of a rule or test
   * @param summary the sentence that names it as well as its title does, if it has one
   */
  record Entry(
      Kind kind,
      String address,
      @Nullable String lab,
      String context,
      String title,
      @Nullable String summary,
      String text) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(Entry entry) {
    entries.add(entry);
  }

  /** Writes the files. {@code labs} has the labs' names, in the order in which results appear. */
  void write(Path site, List<String> labs) throws IOException {
    Path folder = Files.createDirectories(site.resolve(FOLDER));
    for (String name : List.of("search.js", "search.css")) {
      Files.write(folder.resolve(name), Resources.bytes(SearchIndex.class, name));
    }
    List<Entry> ordered = new ArrayList<>(entries);
    ordered.sort(
        Comparator.comparing(Entry::kind)
            .thenComparing(entry -> entry.lab() == null ? labs.size() : labs.indexOf(entry.lab())));
    Files.writeString(
        folder.resolve("index.js"), "window.searchEntries = " + new Gson().toJson(ordered) + ";\n");

    Properties pom = new Properties();
    pom.load(new StringReader(Resources.text(SearchIndex.class, WEBJAR_POM)));
    String library = WEBJAR + pom.getProperty("version");
    Files.writeString(
        folder.resolve("fuse.js"),
        "window.Fuse = (module => {\n%s\nreturn module.exports;\n})({});\n"
            .formatted(Resources.text(SearchIndex.class, library + "/dist/fuse.min.cjs")));
    Files.write(site.resolve(LICENCE), Resources.bytes(SearchIndex.class, library + "/LICENSE"));
  }
}
