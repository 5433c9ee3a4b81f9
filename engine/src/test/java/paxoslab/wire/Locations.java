package paxoslab.wire;

import org.jspecify.annotations.Nullable;

/** For tests whose tables give a location as text, or leave it out. */
public final class Locations {
  private Locations() {}

  public static @Nullable Location of(@Nullable String text) {
    return text == null ? null : Location.parse(text);
  }
}
