package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A student reads and searches a released site, mostly with only a keyboard. */
@EndToEnd
@Tag("ci")
class SiteIT {
  /**
   * What the reader meets on a page.
   *
   * @param spoken the text of the live region
   * @param parts the kinds of element beside the picture, such as choices or numbered points
   */
  private record View(
      String page,
      String fragment,
      List<String> shown,
      String spoken,
      String alternative,
      String parts,
      boolean asks,
      boolean hidesChoice,
      boolean namesWhatIf,
      boolean hasFocus,
      boolean hasMessage) {}

  private static final String VIEW =
      """
      (async () => {
        const all = selector => [...document.querySelectorAll(selector)];
        const live = all("[aria-live]")[0];
        while (live?.textContent === "") await new Promise(resume => setTimeout(resume, 20));
        return JSON.stringify({
          page: location.pathname, fragment: location.hash, spoken: live?.textContent,
          shown: all("#head, #side").map(it => it.innerText),
          alternative: all("[role=img]")[0]?.ariaLabel,
          parts: [...new Set(all("#side > *").map(it => it.tagName + it.className))].sort().join(),
          asks: all("#side button").length > 0,
          hidesChoice: all("#side button").some(it => it.getBoundingClientRect().bottom > all("footer")[0].getBoundingClientRect().top),
          namesWhatIf: all("#what-if.named").length > 0,
          hasFocus: document.activeElement !== document.body && document.activeElement.checkVisibility(),
          hasMessage: all("[data-fields]").some(it => it.checkVisibility())
        });
      })()
      """;

  private static final String LONG_RUN = "visualizer/src/test/resources/steps/F07-passing.jsonl.gz";

  private String chromedriver = "";
  private String frontPage = "";
  private String longRun = "";

  @BeforeAll
  void release(Checkout checkout, @TempDir Path folder) throws Exception {
    Screen found = new Terminal(folder).run("command -v chromedriver");
    assumeTrue(found.status() == 0, "needs chromedriver");
    chromedriver = found.text().strip();
    Terminal staff = checkout.copyTo(folder);
    staff.write("course.json", "{\"labs\": \"counter A\"}");
    staff.succeed(
        "./lab export " + LONG_RUN + " --to ../run.html & ./lab release ../release && wait $!");
    longRun = folder.resolve("run.html").toUri().toString();
    frontPage = folder.resolve("release/site/index.html").toUri().toString();
  }

  @Test
  void theKeyboardLeadsThroughEveryLectureOnAPhone() throws IOException {
    readFromTheFrontPage(375, 550, "light");
  }

  @Tag("nightly")
  @Test
  void theKeyboardLeadsThroughEveryLectureOnALaptop() throws IOException {
    readFromTheFrontPage(1280, 720, "dark");
  }

  @Test
  void aPhoneHeldSidewaysShowsTheBarAndAReadableWhatIf() {
    try (Browser browser = new Browser(chromedriver, 667, 320, "light")) {
      browser.open(frontPage.replace("index.html", "lectures/A/03-why-promises.html#what-if-1-2"));

      assertThat(
              browser.evaluate(
                  "document.querySelector('footer').getBoundingClientRect().bottom <= innerHeight"))
          .isEqualTo("true");
      assertThat(
              Double.parseDouble(
                  browser.evaluate("document.querySelector('#columns').getScreenCTM().a")))
          .as("the diagram's scale")
          .isGreaterThan(0.9);
    }
  }

  @Test
  void noClickOrDetourLosesTheReadersPlace() {
    try (Browser browser = new Browser(chromedriver, 1280, 720, "light")) {
      browser.open(frontPage.replace("index.html", "lectures/A/00a-one-server.html#slide-3"));

      browser.click("#previous");
      browser.press(Keys.SPACE);
      assertThat(view(browser).fragment).isEqualTo("#slide-3");

      browser.press("w");
      browser.reload();
      browser.click("#forward");
      assertThat(view(browser).fragment).isEqualTo("#slide-3");

      browser.await("!leavesWhatIf");
      browser.press("w", "2");
      browser.back();
      assertThat(view(browser).spoken).startsWith("Slide 3 ");

      browser.press(Keys.END);
      View lastSlide = view(browser);
      browser.press("w");
      browser.doubleClick("#forward");
      browser.await("!leavesWhatIf");
      assertThat(view(browser)).isEqualTo(lastSlide);

      browser.open(frontPage.replace("index.html", "lectures/counter/late-copy.html#slide-3"));
      browser.click("#picture");
      assertThat(view(browser).asks).isTrue();

      readALongRun(browser);
    }
  }

  private void readALongRun(Browser browser) {
    browser.open(longRun);
    // A chapter that has no step of its own, such as this run's second, opens at its first event.
    for (String number : List.of("1", "2")) {
      browser.press(Keys.ARROW_RIGHT);
      View chapter = view(browser);
      assertThat(chapter.fragment).isEqualTo("#chapter-" + number);

      browser.press("e");
      assertThat(view(browser).fragment).matches("#chapter-" + number + "-step-1|#\\d+");
      browser.pressWithShift("e");
      assertThat(view(browser)).isEqualTo(chapter);
    }
  }

  @Test
  void theSearchAndTheContentsLeadToWhatAReportNames() throws IOException {
    try (Browser browser = new Browser(chromedriver, 375, 550, "light")) {
      browser.open(frontPage.replace("index.html", "lectures/A/09-forgetting.html"));
      browser.press("t");
      browser.activate("#open-menu");
      browser.activate("#to-handout a");
      awaitPlace(browser, "/handout.html#45-forgetting");
      assertThat(browser.evaluate("getComputedStyle(document.body).colorScheme")).isEqualTo("dark");

      browser.click("[popovertarget]");
      // The list scrolls to the section that the reader is in.
      browser.await("contents.scrollTop > 0");
      browser.click("#contents [href='#42-the-acceptor']");
      awaitPlace(browser, "/handout.html#42-the-acceptor");
      assertThat(browser.evaluate("contents.checkVisibility()")).isEqualTo("false");

      browser.press("/", "D06", Keys.ENTER);
      awaitPlace(browser, "/PartitionLessons.java.html#D06");
      assertThat(browser.evaluate("document.querySelector(':target + *').textContent"))
          .contains("@Lesson");

      browser.press(
          "/", "Having promised n, an acceptor accepts nothing below n. (Paxos", Keys.ENTER);
      awaitPlace(browser, "/rules.html#promise-kept");

      browser.open(frontPage.replace("index.html", "lectures/counter/late-copy.html"));
      browser.activate("#open-search");
      browser.press("forgetting");
      browser.await("document.querySelector('#search b')?.textContent === '4.5 Forgetting'");
      browser.assertAccessible();
      browser.press(Keys.ARROW_DOWN, Keys.ENTER);
      awaitPlace(browser, "/handout.html#45-forgetting");
    }
  }

  /** Waits for an address, whose element must then be in view below the page's bar. */
  private static void awaitPlace(Browser browser, String address) {
    browser.await(
        "location.href.endsWith('%s') && document.readyState === 'complete'".formatted(address));
    browser.await(
        "(top => top >= bar.getBoundingClientRect().bottom && top < 200)(document.querySelector(':target').getBoundingClientRect().top)");
  }

  private void readFromTheFrontPage(int width, int height, String theme) throws IOException {
    try (Browser browser = new Browser(chromedriver, width, height, theme)) {
      browser.open(frontPage);
      browser.assertAccessible();
      assertThat(browser.evaluate("document.querySelector('header a').pathname"))
          .contains("/lectures/counter/");
      String listed =
          browser.evaluate(
              "[...document.querySelectorAll('#get-the-labs + section li a')].map(a => a.pathname).join()");

      browser.activate("[href^='lectures/A/']");
      List<View> story = readToTheEnd(browser);

      assertThat(story.stream().map(View::page).distinct())
          .containsExactly(listed.split(",", -1))
          .allMatch(page -> page.contains("/lectures/A/"));
      assertThat(story)
          .anyMatch(View::asks)
          .anyMatch(View::hasMessage)
          .anyMatch(View::namesWhatIf)
          .noneMatch(View::hidesChoice);
      browser.activate("[href^='handout.html#']");
      browser.assertAccessible();
      browser.activate("main [href^='lectures/']");
      browser.activate("#show-events");
      browser.assertAccessible();
      browser.activate("#open-menu");
      browser.assertAccessible();
      browser.activate("[href='#slide-2']");
      assertThat(view(browser).spoken).startsWith("Slide 2 ");
    }
  }

  /** Takes the first choice of each question. The slower checks run once for each kind of slide. */
  private static List<View> readToTheEnd(Browser browser) throws IOException {
    List<View> story = new ArrayList<>();
    Set<String> checked = new HashSet<>();
    for (View view = view(browser); !view.page.endsWith("/index.html"); view = view(browser)) {
      assertThat(story).doesNotContain(view);
      assertThat(view.fragment).as("%s", view).startsWith("#slide-");
      assertThat(view.spoken).contains(view.shown);
      assertThat(view.alternative).as("%s", view).isNotBlank();
      assertThat(view.hasFocus).as("%s", view).isTrue();
      if (checked.add(view.parts)) {
        browser.assertAccessible();
        browser.reload();
        assertThat(view(browser)).isEqualTo(view);
      }
      if (view.hasMessage && story.stream().noneMatch(View::hasMessage)) {
        openMessage(browser);
      }
      if (view.namesWhatIf && story.stream().noneMatch(View::namesWhatIf)) {
        loseTheMessage(browser);
        assertThat(view(browser)).isEqualTo(view);
      }
      story.add(view);
      if (view.asks) {
        browser.activate("#side button");
      } else {
        browser.press(Keys.ARROW_RIGHT);
      }
    }
    return story;
  }

  /** In the first lecture, the other proposer then wins, although no majority votes. */
  private static void loseTheMessage(Browser browser) throws IOException {
    browser.activate("#what-if");
    View question = view(browser);
    browser.assertAccessible();
    browser.press("2");
    View outcome = view(browser);
    assertThat(outcome.shown.get(0)).contains("\"y\" is learned");
    assertThat(outcome.spoken).contains(outcome.shown);
    assertThat(outcome.alternative).isNotEqualTo(question.alternative);
    browser.assertAccessible();
    browser.reload();
    assertThat(view(browser)).isEqualTo(outcome);
    browser.press(Keys.ARROW_RIGHT);
  }

  private static void openMessage(Browser browser) throws IOException {
    browser.activate("[data-fields]");
    assertThat(browser.evaluate("document.querySelector('dialog[open] dl').innerText"))
        .isNotBlank();
    browser.assertAccessible();
    browser.press(Keys.ENTER);
    assertThat(browser.hasFocus("[data-fields]")).isTrue();
  }

  private static View view(Browser browser) {
    return new Gson().fromJson(browser.evaluate(VIEW), View.class);
  }
}
