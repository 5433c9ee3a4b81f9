package paxoslab.os;

import java.time.ZoneId;
import java.util.Locale;
import java.util.TimeZone;

/**
 * Gives this JVM the same locale and time zone on every computer. The JDK reads them in too many
 * places to redirect a student's calls, even in {@code "" + date}.
 */
public final class RegionalSettings {
  /** The computer's own time zone, for times that a user reads. */
  public static final ZoneId USER_ZONE = ZoneId.systemDefault();

  private RegionalSettings() {}

  public static void standardize() {
    Locale.setDefault(Locale.US);
    TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
  }
}
