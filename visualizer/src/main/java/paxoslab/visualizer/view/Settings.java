package paxoslab.visualizer.view;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.util.files.WholeFile;

/**
 * Stores the visualizer's preferences (theme, panes, filters) and recent runs in the project's
 * output folder. An unreadable file counts as empty, because only preferences are lost.
 */
final class Settings {
  private static final int MAX_RECENT_RUNS = 8;

  private final Path folder;
  private final Properties values = new Properties();

  Settings(Path folder) {
    this.folder = folder;
    try (Reader in = Files.newBufferedReader(file("visualizer.properties"))) {
      values.load(in);
    } catch (IOException | IllegalArgumentException _) {
      values.clear();
    }
  }

  /** A file in the project's output folder. */
  Path file(String name) {
    return folder.resolve(name);
  }

  boolean flag(String key) {
    return Boolean.parseBoolean(values.getProperty(key));
  }

  void set(String key, Object value) {
    values.setProperty(key, String.valueOf(value));
  }

  List<String> filters() {
    Stream<String> keys = Stream.iterate(0, i -> i + 1).map(i -> "filter." + i);
    return keys.map(values::getProperty).takeWhile(filter -> filter != null).toList();
  }

  void addFilter(String filter) {
    List<String> filters = filters();
    if (!filters.contains(filter)) {
      set("filter." + filters.size(), filter);
    }
  }

  void save() throws IOException {
    WholeFile.write(file("visualizer.properties"), out -> values.store(out, null));
  }

  /** The runs opened last that still exist, the latest first. */
  List<Path> recent() {
    try (Stream<String> lines = Files.lines(file("recent.txt"))) {
      // Another operating system may have written names that aren't valid paths here.
      return lines.map(File::new).filter(File::isFile).map(File::toPath).toList();
    } catch (IOException | UncheckedIOException _) {
      return List.of();
    }
  }

  void addRecent(Path trace) throws IOException {
    Path opened = trace.toAbsolutePath().normalize();
    Stream<Path> all = Stream.concat(Stream.of(opened), recent().stream()).distinct();
    String lines = all.limit(MAX_RECENT_RUNS).map(run -> run + "\n").collect(Collectors.joining());
    WholeFile.write(file("recent.txt"), lines);
  }
}
