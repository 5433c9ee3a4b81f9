package paxoslab.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.util.files.WholeFile;

/**
 * A grading as JSON, for programs; the format is described in {@code docs/formats/results.md}.
 *
 * @param root the project's directory; traces below it are named relative to it
 * @param traces the file with the failing run of a lesson, if it was written
 */
public record ResultsFile(Path root, Function<LessonMethod, Optional<Path>> traces) {
  /** Writes JSON that people can read: an object in lines, without its fields that are null. */
  public static final Gson GSON =
      new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

  public void write(Path file, Grading grading) throws IOException {
    WholeFile.write(file, json(grading));
  }

  public String json(Grading grading) {
    JsonObject all = new JsonObject();
    all.addProperty("format", "paxoslab-results");
    all.addProperty("version", 1);
    all.addProperty("solution", grading.solution());
    all.addProperty("solutionSha256", grading.sha256());
    all.addProperty("points", grading.points());
    all.addProperty("earned", grading.earned());
    SafetyVerdict safety = grading.safety();
    if (safety.isUnsafe()) {
      all.add("unsafe", unsafe(safety));
    }
    all.addProperty("lessonCount", grading.results().size());
    all.addProperty("passedCount", grading.passed());
    JsonArray lessons = new JsonArray();
    grading.results().forEach(result -> lessons.add(lesson(result)));
    all.add("lessons", lessons);
    return GSON.toJson(all) + "\n";
  }

  /** The field {@code unsafe}. */
  public static JsonObject unsafe(SafetyVerdict safety) {
    JsonObject json = new JsonObject();
    json.add("rules", GSON.toJsonTree(safety.violatedRules()));
    json.addProperty("share", safety.share());
    json.addProperty("earnedByTests", safety.earnedByTests());
    return json;
  }

  private JsonObject lesson(LessonResult result) {
    LessonMethod lesson = result.lesson();
    JsonObject json = new JsonObject();
    json.addProperty("id", lesson.id());
    json.addProperty("title", lesson.title());
    json.addProperty("topic", lesson.topic());
    json.addProperty("points", lesson.points());
    json.addProperty("earned", result.earned());
    json.addProperty("passed", result.passed());
    json.add("seeds", seeds(result.runs().stream()));
    json.add("failedSeeds", seeds(result.runs().stream().filter(run -> !run.passed())));
    if (!result.passed()) {
      json.add("failure", failure(Mistake.of(result)));
    }
    json.add("advice", advice(result));
    List<NotedViolation> noted = NotedViolation.in(result);
    if (!noted.isEmpty()) {
      json.add("notedViolations", GSON.toJsonTree(noted));
    }
    if (!result.measurements().isEmpty()) {
      json.add("costs", GSON.toJsonTree(result.measurements()));
    }
    return json;
  }

  private static JsonElement seeds(Stream<SeedRun> runs) {
    return GSON.toJsonTree(runs.map(SeedRun::seed).toList());
  }

  private JsonObject failure(Mistake mistake) {
    JsonObject json = finding(mistake.finding());
    json.addProperty("seed", mistake.run().seed());
    json.addProperty("events", mistake.run().events());
    traces.apply(mistake.first().lesson()).ifPresent(t -> json.addProperty("trace", name(t)));
    return json;
  }

  private static JsonArray advice(LessonResult result) {
    JsonArray all = new JsonArray();
    for (SeedRun run : result.runs()) {
      for (Finding finding : run.advice()) {
        JsonObject json = finding(finding);
        json.addProperty("seed", run.seed());
        all.add(json);
      }
    }
    return all;
  }

  /** A finding as JSON; fields without a value are left out. */
  public static JsonObject finding(Finding finding) {
    JsonObject json = new JsonObject();
    json.addProperty("rule", finding.ruleId());
    json.addProperty("severity", finding.severity().name().toLowerCase(Locale.ROOT));
    json.addProperty("text", finding.text());
    if (finding.where() != null) {
      json.addProperty("where", finding.where().toString());
    }
    if (finding.at() != TraceEvent.NONE) {
      json.addProperty("at", finding.at());
    }
    if (finding.peer() != TraceEvent.NONE) {
      json.addProperty("peer", finding.peer());
    }
    if (!finding.evidence().isEmpty()) {
      json.add("evidence", GSON.toJsonTree(finding.evidence()));
    }
    return json;
  }

  private String name(Path trace) {
    return new RunAgain(root, root, "").name(trace);
  }
}
