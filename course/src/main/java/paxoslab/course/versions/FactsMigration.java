package paxoslab.course.versions;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.course.InstantJson;
import paxoslab.course.versions.SubmissionTime.Statement;

/** Converts the saved facts from version 1 of {@code .people.json}. It changes no grade. */
public final class FactsMigration {
  /** A time as version 1 saved it. The table is the correction's, if there is one. */
  private record OldTime(
      @Nullable Instant original,
      @Nullable String unreadable,
      @Nullable String platformZone,
      @Nullable Instant corrected,
      @Nullable String table) {
    SubmissionTime toStatements() {
      String source = Objects.requireNonNullElse(table, "");
      SubmissionTime time = SubmissionTime.UNKNOWN;
      if (original != null || unreadable != null) {
        time =
            time.with(
                new Statement(
                    original,
                    unreadable,
                    platformZone,
                    corrected == null && platformZone == null ? source : ""));
      }
      return corrected == null ? time : time.with(Statement.byStaff(corrected, source));
    }
  }

  private FactsMigration() {}

  /** Converts one lab's facts in place, unless they are up to date. */
  public static void migrate(JsonObject lab) {
    if (lab.has("rosters")) {
      return;
    }
    Gson gson = InstantJson.GSON;
    lab.add("rosters", new JsonObject());
    lab.add("overruled", new JsonArray());
    for (JsonElement element : lab.getAsJsonArray("versions")) {
      JsonObject version = element.getAsJsonObject();
      version.add(
          "time",
          gson.toJsonTree(gson.fromJson(version.get("time"), OldTime.class).toStatements()));
      version.add("downloads", gson.toJsonTree(List.of(SubmittedVersion.UNKNOWN_DOWNLOAD)));
      version.add("statedTeams", new JsonObject());
      version.add("statedFreeDays", new JsonObject());
    }
  }
}
