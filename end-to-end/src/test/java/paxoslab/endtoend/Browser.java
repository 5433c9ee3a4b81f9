package paxoslab.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/** A headless Chromium. */
final class Browser implements AutoCloseable {
  private static final int MOST_TABS = 80;
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final String AXE =
      """
      const done = arguments[0];
      axe.run({runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"], resultTypes: ["violations"], preload: false})
        .then(({violations}) => done(violations.map(it => it.id + ": " + it.nodes[0].html)), done);
      """;

  private final ChromeDriver driver;

  Browser(String chromedriver, int width, int height, String theme) {
    ChromeOptions options =
        new ChromeOptions()
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-background-networking",
                "--disable-component-update",
                "--force-prefers-reduced-motion");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(new File(chromedriver)).build(),
            options);
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < height));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
  }

  void open(String address) {
    driver.get(address);
  }

  void reload() {
    driver.navigate().refresh();
  }

  void back() {
    driver.navigate().back();
  }

  void pressWithShift(String key) {
    new Actions(driver).keyDown(Keys.SHIFT).sendKeys(key).keyUp(Keys.SHIFT).perform();
  }

  void doubleClick(String selector) {
    new Actions(driver).doubleClick(driver.findElement(By.cssSelector(selector))).perform();
  }

  /** Waits until an expression is true, for what a page does after it has loaded a file. */
  void await(String condition) {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (!evaluate(condition).equals("true")) {
      assertThat(deadline - System.nanoTime())
          .as("the time left for %s at %s", condition, evaluate("location.href"))
          .isPositive();
    }
  }

  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  void click(String selector) {
    driver.findElement(By.cssSelector(selector)).click();
  }

  /** Presses Tab until an element that matches a CSS selector has the focus, and then Enter. */
  void activate(String selector) {
    for (int tabs = 0; !hasFocus(selector); tabs++) {
      assertThat(tabs).as("Tabs to reach " + selector).isLessThan(MOST_TABS);
      press(Keys.TAB);
    }
    press(Keys.ENTER);
  }

  boolean hasFocus(String selector) {
    return Boolean.TRUE.equals(
        driver.executeScript("return document.activeElement.matches(arguments[0])", selector));
  }

  String evaluate(String expression) {
    return String.valueOf(driver.executeScript("return " + expression));
  }

  /** Asserts that axe-core finds no violation of WCAG 2.1 AA, and that nothing scrolls sideways. */
  void assertAccessible() throws IOException {
    if (evaluate("typeof axe").equals("undefined")) {
      try (InputStream axe =
          Objects.requireNonNull(Browser.class.getResourceAsStream("/axe.min.js"))) {
        driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    String address = evaluate("location.href");
    assertThat(driver.executeAsyncScript(AXE)).as("%s", address).isEqualTo(List.of());
    assertThat(evaluate("document.documentElement.scrollWidth"))
        .as("the width of %s", address)
        .isEqualTo(evaluate("document.documentElement.clientWidth"));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
