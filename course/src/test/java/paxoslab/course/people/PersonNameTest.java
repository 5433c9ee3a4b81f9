package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersonNameTest {
  private static List<String> cases(String text) {
    return List.of(
        text,
        text.toUpperCase(Locale.ROOT),
        text.toLowerCase(Locale.ROOT),
        text.toUpperCase(Locale.forLanguageTag("tr")));
  }

  @ParameterizedTest
  @CsvSource({
    "'Schönböck, Jürgen', Juergen Schoenboeck",
    "'DiCaprio, Leo', Leo Di Caprio",
    "'Mc Gregor, Ewan', EwanMcGregor",
    "'Smith, Mary Ann', MaryAnnSmith",
    "'de la Cruz, Ana Sofía', AnaSofiaDeLaCruz",
    "'Strauß, Eva', Eva STRAUẞ",
    "'Yılmaz, İnci', Inci Yilmaz",
    "'Παππάς, Νίκος', ΝίκοςΠαππάς",
    "'Ødegård, Łucja', Lucja Odegard"
  })
  void namesMatchRegardlessOfLetterCase(String listed, String typed) {
    for (String name : cases(listed)) {
      for (String file : cases(typed)) {
        assertThat(PersonName.areAlike(name, file)).as(name + " and " + file).isTrue();
        assertThat(PersonName.countMatchedLetters(file + " - v2", name))
            .as(name + " in " + file)
            .isPositive();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"John Donald, John McDonald", "Ann Lee, JoAnn Lee"})
  void capitalInsideAWordIsNotAWordBoundary(String listed, String typed) {
    for (String file : cases(typed)) {
      assertThat(PersonName.countMatchedLetters(file, listed)).as(file).isZero();
    }
  }
}
