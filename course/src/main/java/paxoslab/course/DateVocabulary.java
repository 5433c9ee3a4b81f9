package paxoslab.course;

import java.text.DateFormatSymbols;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One language's names for months, weekdays and AM/PM, in lower case, for parsing dates.
 *
 * @param amPmMarkers the AM marker, then the PM marker
 */
record DateVocabulary(
    Map<String, Month> months, Map<DayOfWeek, String> days, List<String> amPmMarkers) {
  /** The supported languages, likeliest first, because loading all of them takes seconds. */
  private static final List<String> LANGUAGES =
      List.of(
          ("en de fr es pt it nl sv da nb fi pl cs sk sl hr sr hu ro bg el tr ru uk lt lv et ca gl"
                  + " eu he ar fa id ms th vi ja zh ko")
              .split(" "));

  /** Languages that write the AM/PM marker before the time. */
  private static final List<String> MARKER_FIRST_LANGUAGES = List.of("ja", "zh", "ko");

  private static final Map<String, DateVocabulary> LOADED = new HashMap<>();

  /** A month number with a word for "month", as in Japanese, Chinese, Korean and Vietnamese. */
  private static final Pattern NUMBERED_MONTH =
      Pattern.compile("(\\d{1,2})\\s*[\u6708\uC6D4]|th\u00E1ng\\s*(\\d{1,2})");

  private static final Pattern YEAR = Pattern.compile("(?<!\\d)20\\d\\d(?!\\d)");
  private static final Pattern DAY = Pattern.compile("(?<!\\d)\\d{1,2}(?!\\d)");

  private static synchronized DateVocabulary forLanguage(String language) {
    return LOADED.computeIfAbsent(language, tag -> load(Locale.forLanguageTag(tag)));
  }

  private static DateVocabulary load(Locale language) {
    Map<String, Month> months = new LinkedHashMap<>();
    for (Month month : Month.values()) {
      Stream.of(TextStyle.FULL, TextStyle.FULL_STANDALONE, TextStyle.SHORT)
          .forEach(style -> months.put(normalize(month.getDisplayName(style, language)), month));
    }
    Map<DayOfWeek, String> days = new LinkedHashMap<>();
    for (DayOfWeek day : DayOfWeek.values()) {
      days.put(day, normalize(day.getDisplayName(TextStyle.FULL, language)));
    }
    String[] amPmMarkers = new DateFormatSymbols(language).getAmPmStrings();
    return new DateVocabulary(
        months, days, Stream.of(amPmMarkers).map(DateVocabulary::normalize).toList());
  }

  /** Converts text to lower case and removes the dots of abbreviations. */
  static String normalize(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .replaceAll("(?<=\\p{L})\\.\\s*(?=\\p{L}(?:\\.|$))|(?<=\\p{L})\\.", "")
        .strip();
  }

  /**
   * Parses a date with a month name. The same name can mean different months in different
   * languages, so the weekday decides if there is one.
   *
   * @return empty if the month is unknown or ambiguous
   */
  static Optional<LocalDate> parseDate(String text) {
    Matcher year = YEAR.matcher(text);
    if (!year.find()) {
      return Optional.empty();
    }
    String rest = year.replaceFirst(" ");
    Matcher numbered = NUMBERED_MONTH.matcher(rest);
    if (numbered.find()) {
      String month = numbered.group(1) == null ? numbered.group(2) : numbered.group(1);
      return parseDate(year.group(), Integer.parseInt(month), numbered.replaceFirst(" "));
    }
    Set<LocalDate> candidates = new TreeSet<>();
    String[] possibleMonths = rest.split("[^\\p{L}\\p{M}]+");
    for (String language : LANGUAGES) {
      DateVocabulary vocabulary = forLanguage(language);
      for (String word : possibleMonths) {
        Month month = vocabulary.months.get(word);
        LocalDate date =
            month == null ? null : parseDate(year.group(), month.getValue(), rest).orElse(null);
        if (date != null && text.contains(vocabulary.days.getOrDefault(date.getDayOfWeek(), " "))) {
          return Optional.of(date);
        } else if (date != null) {
          candidates.add(date);
        }
      }
    }
    return candidates.size() == 1 ? candidates.stream().findFirst() : Optional.empty();
  }

  private static Optional<LocalDate> parseDate(String year, int month, String rest) {
    List<String> days = DAY.matcher(rest).results().map(day -> day.group()).toList();
    try {
      return days.size() == 1
          ? Optional.of(
              LocalDate.of(Integer.parseInt(year), month, Integer.parseInt(days.getFirst())))
          : Optional.empty();
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** The AM/PM marker of a time. */
  enum Meridiem {
    AM,
    PM,
    /** The time has no marker. */
    NONE;

    /** Converts an hour that was written with this marker to the 24-hour clock. */
    int hourOfDay(int hour) {
      if (this == NONE || hour > 12) {
        return hour;
      }
      return hour % 12 + (this == PM ? 12 : 0);
    }
  }

  /**
   * Finds the AM/PM marker in the text before or after a time.
   *
   * @return empty if the time is followed by text that is not a known marker
   */
  static Optional<Meridiem> meridiem(String before, String after) {
    if (after.isEmpty()) {
      return Optional.of(leadingMeridiem(before));
    }
    for (String language : LANGUAGES) {
      int index = forLanguage(language).amPmMarkers.indexOf(after);
      if (index >= 0) {
        return Optional.of(index == 0 ? Meridiem.AM : Meridiem.PM);
      }
    }
    return Optional.empty();
  }

  private static Meridiem leadingMeridiem(String beforeTime) {
    Meridiem found = Meridiem.NONE;
    for (String language : MARKER_FIRST_LANGUAGES) {
      List<String> markers = forLanguage(language).amPmMarkers;
      if (beforeTime.contains(markers.get(0))) {
        found = Meridiem.AM;
      } else if (beforeTime.contains(markers.get(1))) {
        return Meridiem.PM;
      }
    }
    return found;
  }
}
