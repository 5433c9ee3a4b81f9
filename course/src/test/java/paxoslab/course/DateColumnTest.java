package paxoslab.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DateColumnTest {
  private static final CourseZone BERLIN = new CourseZone(ZoneId.of("Europe/Berlin"), List.of());

  /** As Moodle's language packs write the same moment, and as spreadsheets save it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Saturday, 10 October 2026, 3:07 PM",
        "Samstag, 10. Oktober 2026, 15:07",
        "samedi 10 octobre 2026, 15:07",
        "s\u00E1bado, 10 de octubre de 2026, 15:07",
        "s\u00E1bado, 10 de outubro de 2026 \u00E0s 15:07",
        "dissabte, 10 d\u2019octubre 2026, 15:07",
        "sabato, 10 ottobre 2026, 15:07",
        "\u0441\u0443\u0431\u0431\u043E\u0442\u0430, 10 \u043E\u043A\u0442\u044F\u0431\u0440\u044F"
            + " 2026, 15:07",
        "lauantai, 10. lokakuuta 2026, 15:07",
        "\u0161e\u0161tadienis, 2026 spalio 10, 15:07",
        "\u03A3\u03AC\u03B2\u03B2\u03B1\u03C4\u03BF, 10"
            + " \u039F\u03BA\u03C4\u03C9\u03B2\u03C1\u03AF\u03BF\u03C5 2026, 3:07 \u03BC.\u03BC.",
        "Cumartesi, 10 Ekim 2026, 3:07 \u00D6S",
        "2026\u5E74 10\u6708 10\u65E5(\u571F\u66DC\u65E5) 15:07",
        "2026\u5E7410\u670810\u65E5 \u661F\u671F\u516D 15:07",
        "2026\u5E7410\u670810\u65E5 \u661F\u671F\u516D \u4E0B\u53483:07",
        "\uD1A0\uC694\uC77C, 10 10\uC6D4 2026, 3:07 \uC624\uD6C4",
        "sobota, 10 pa\u017Adziernika 2026, 15:07",
        "subota, 10. listopada 2026., 15:07",
        "2026-10-10 15:07",
        "2026-10-10 15:07:00",
        "2026-10-10T15:07",
        "10.10.2026 15:07",
        "10/10/2026 15:07",
        "10/10/26 3:07 PM",
        "2026-10-10T13:07:00Z",
        "2026-10-10 15:07:00 +0200"
      })
  void timeIsParsedInEachExportLanguage(String cell) {
    assertThat(DateColumn.parse(List.of(cell, "-", ""), BERLIN))
        .isEqualTo(
            new DateColumn(
                Arrays.asList(Instant.parse("2026-10-10T13:07:00Z"), null, null), Set.of()));
  }

  @Test
  void twelvePmIsNoonAndTwelveAmIsMidnight() {
    assertThat(
            DateColumn.parse(
                    List.of(
                        "Saturday, 10 October 2026, 12:00 PM",
                        "Saturday, 10 October 2026, 12:59 AM"),
                    BERLIN)
                .times())
        .containsExactly(
            Instant.parse("2026-10-10T10:00:00Z"), Instant.parse("2026-10-09T22:59:00Z"));
  }

  @Test
  void aMorningHourNeedsNoLeadingZero() {
    assertThat(DateColumn.parseTime("Saturday, 10 October 2026, 3:07 AM", BERLIN))
        .contains(Instant.parse("2026-10-10T01:07:00Z"));
  }

  @Test
  void aDateWithoutATimeIsUnreadable() {
    assertThat(DateColumn.parse(List.of("2026-10-10"), BERLIN).unreadableIndexes())
        .containsExactly(0);
  }

  @Test
  void aDateWithDotsHasTheDayFirstAndOneWithSlashesHasEitherOrder() {
    LocalDateTime september = LocalDateTime.parse("2026-09-10T08:00");
    LocalDateTime october = LocalDateTime.parse("2026-10-09T08:00");

    assertThat(DateColumn.parseLocal("10.09.2026 08:00", DateColumn.DateOrder.MONTH_FIRST))
        .contains(september);
    assertThat(DateColumn.parseLocal("10/09/2026 08:00", DateColumn.DateOrder.DAY_FIRST))
        .contains(september);
    assertThat(DateColumn.parseLocal("10/09/2026 08:00", DateColumn.DateOrder.MONTH_FIRST))
        .contains(october);
  }

  @Test
  void unambiguousRowDecidesTheDateOrderOfTheColumn() {
    assertThat(DateColumn.parse(List.of("10/09/2026 08:00", "10/13/2026 08:00"), BERLIN).times())
        .startsWith(Instant.parse("2026-10-09T06:00:00Z"));
    assertThat(DateColumn.parse(List.of("10/09/2026 08:00", "13/09/2026 08:00"), BERLIN).times())
        .startsWith(Instant.parse("2026-09-10T06:00:00Z"));
  }

  @Test
  void ambiguousTimeIsReportedAsUnreadable() {
    assertThat(DateColumn.parse(List.of("", "10/09/2026 08:00"), BERLIN))
        .isEqualTo(new DateColumn(Arrays.asList(null, null), Set.of(1)));
    assertThat(
            DateColumn.parse(List.of("s\u00E1bado, 10 de outubro de 2026, 3:07"), BERLIN)
                .unreadableIndexes())
        .as("before or after noon")
        .containsExactly(0);
    assertThat(DateColumn.parse(List.of("10 Vendemiaire 235, 15:07", "2026-10-10 15:07"), BERLIN))
        .as("the other cells still count")
        .isEqualTo(
            new DateColumn(Arrays.asList(null, Instant.parse("2026-10-10T13:07:00Z")), Set.of(0)));
    assertThat(
            DateColumn.parse(
                    List.of("13/09/2026 08:00", "09/13/2026 08:00", "10/09/2026 08:00"), BERLIN)
                .unreadableIndexes())
        .as("a column in both orders")
        .containsExactly(2);
  }

  @Test
  void withoutAZoneTheNearestDueDateGivesTheOffset() {
    CourseZone zone =
        new CourseZone(
            null,
            List.of(
                OffsetDateTime.parse("2026-10-08T23:59:00+02:00"),
                OffsetDateTime.parse("2027-02-15T23:59:00+01:00")));

    assertThat(zone.toInstant(LocalDateTime.parse("2026-10-10T12:00")))
        .isEqualTo(Instant.parse("2026-10-10T10:00:00Z"));
    assertThat(zone.toInstant(LocalDateTime.parse("2027-02-10T12:00")))
        .isEqualTo(Instant.parse("2027-02-10T11:00:00Z"));
    assertThat(zone.format(Instant.parse("2026-10-08T21:59:00Z")))
        .isEqualTo("Thursday 8 October 2026, 23:59 (UTC+02:00)");
    assertThat(zone.formatDay(Instant.parse("2026-10-08T22:00:00Z"))).isEqualTo("9 October 2026");
  }
}
