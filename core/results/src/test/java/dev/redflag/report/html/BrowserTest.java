package dev.redflag.report.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.report.Samples;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/**
 * Uses the report of a failed deep run in Chromium, with real keys and clicks. It needs
 * chromedriver.
 */
class BrowserTest {
  private static final String FAILURE = DeepSample.FAILURE;
  private static final String FIELD = Samples.field().id();
  private static final String KNOWN = Samples.object().id();
  private static final String ELEMENT = Samples.element().id();
  private static final String LIKELY = DeepSample.LIKELY.id();
  private static final String PROVED = DeepSample.PROVED.id();

  @TempDir static Path directory;
  private static ChromeDriver browser;

  private static Optional<File> find(String... names) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .flatMap(entry -> Stream.of(names).map(name -> new File(entry, name)))
        .filter(File::canExecute)
        .findFirst();
  }

  @BeforeAll
  static void start() throws IOException {
    Optional<File> driver = find("chromedriver");
    Optional<File> chromium = find("chromium", "chromium-browser", "google-chrome");
    assumeTrue(driver.isPresent() && chromium.isPresent(), "needs Chromium and chromedriver");
    DeepSample.writeReport(directory);
    ChromeOptions options = new ChromeOptions().setBinary(chromium.get());
    options.addArguments(
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-component-update",
        "--host-resolver-rules=MAP * ~NOTFOUND");
    browser =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(driver.get()).build(), options);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.quit();
    }
  }

  @BeforeEach
  void openWide() {
    resize(1200);
    open("");
  }

  @AfterEach
  void theScriptHasNoErrors() {
    assertThat(browser.manage().logs().get("browser").getAll()).isEmpty();
  }

  private static void open(String fragment) {
    browser.get("about:blank");
    browser.get(directory.resolve("index.html").toUri() + fragment);
  }

  private static void resize(int width) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 800, "deviceScaleFactor", 1, "mobile", false));
  }

  private static WebElement one(String selector) {
    return browser.findElement(By.cssSelector(selector));
  }

  private static List<String> texts(String selector) {
    return browser.findElements(By.cssSelector(selector)).stream()
        .map(WebElement::getText)
        .toList();
  }

  private static List<String> ids(String selector) {
    return browser.findElements(By.cssSelector(selector)).stream()
        .map(each -> each.getDomAttribute("id"))
        .toList();
  }

  private static List<String> shown() {
    return ids(".result:not([hidden])");
  }

  private static List<String> opened() {
    return ids(".result[open]");
  }

  private static Object focused() {
    return browser.executeScript("return document.activeElement.closest('.result')?.id");
  }

  private static void press(CharSequence... keys) {
    new Actions(browser).sendKeys(keys).perform();
  }

  @Test
  void theFirstScreenHasTheVerdictTheTotalsTheSearchAndTheEntriesOfTheConsole() {
    assertThat(one("h1").getText()).isEqualTo("Redflag: 1 data race, 1 failed schedule");
    assertThat(one("#verdict").getText()).isEqualTo("This run fails, because a schedule failed.");
    assertThat(shown()).containsExactly(FIELD, FAILURE, ELEMENT, LIKELY, PROVED, KNOWN);
    assertThat(texts(".result > summary").get(1)).startsWith("2. Harm shown: a.T#t");
    assertThat(one("[id='" + FAILURE + "']").getRect().getY()).isLessThan(700);
  }

  @Test
  void allCountsAgreeAndOnlyWhatFailsTheRunIsRed() {
    assertThat(texts(".headline b")).containsExactly("2", "1", "1", "1", "1");
    assertThat(one("#shown").getText()).isEqualTo("6 of 6 shown");
    assertThat(ids(".result:has(> summary .bad)")).containsExactly(FIELD, FAILURE);
    assertThat(one("main").getText())
        .contains("Exploration finished 1 of 132 tests.")
        .doesNotContain("explored 1 of");
  }

  @ParameterizedTest
  @CsvSource({
    "f1f1f1f1, 1",
    "Coupons.redeem, 1",
    "Shelf.TITLES, 1",
    "TELLER-1 balance proved race, 1",
    "a/Shelf.java, 2",
    "lost-update Shelf.lent, 1",
    "nowhere, 0"
  })
  void theSearchFindsEveryKindOfResult(String words, int count) {
    press("/", words);
    assertThat(shown()).hasSize(count);
    assertThat(one("#shown").getText()).isEqualTo(count + " of 6 shown");
  }

  @Test
  void aTileAndTheListsSelectByStatusAndKind() {
    one(".headline [data-status='likely']").click();
    assertThat(shown()).containsExactly(LIKELY);
    one("button[type='reset']").click();
    one("select[name='kind']").sendKeys("data");
    assertThat(shown()).containsExactly(FIELD, ELEMENT, KNOWN);
    one("select[name='status']").sendKeys("known");
    assertThat(shown()).containsExactly(KNOWN);
  }

  @Test
  void theKeyboardAloneSearchesMovesOpensAndCloses() {
    press("/", "shelf", Keys.ENTER, "j");
    assertThat(one("input").getDomProperty("value")).isEqualTo("shelf");
    assertThat(focused()).isEqualTo(PROVED);
    press("k", Keys.ENTER);
    assertThat(opened()).containsExactly(LIKELY);
    press(Keys.ESCAPE);
    assertThat(opened()).isEmpty();
    press(Keys.ESCAPE, "k");
    assertThat(shown()).hasSize(6);
    assertThat(focused()).isEqualTo(ELEMENT);
    press("e");
    assertThat(opened()).hasSize(6);
    press("e");
    assertThat(opened()).isEmpty();
  }

  @Test
  void theNextResultIsTheOneAfterThatWhichWasClicked() {
    one("[id='" + ELEMENT + "'] > summary").click();
    press("j");
    assertThat(focused()).isEqualTo(LIKELY);
  }

  @Test
  void aResultBeyondTheEntriesHasACommandThatTheKeyboardCopies() {
    open("#" + ELEMENT);
    press(Keys.TAB, Keys.ENTER);
    assertThat(browser.switchTo().activeElement().getText()).isEqualTo("Copied");
    press("/");
    new Actions(browser).keyDown(Keys.SHIFT).sendKeys(Keys.INSERT).keyUp(Keys.SHIFT).perform();
    assertThat(one("input").getDomProperty("value")).isEqualTo(DeepSample.COMMAND);
  }

  @Test
  void aLinkOpensItsResultEachTimeAlthoughTheSearchHidesIt() {
    open("#" + PROVED);
    assertThat(opened()).containsExactly(PROVED);
    for (int i = 0; i < 2; i++) {
      press("/", "Shelf.lent");
      browser.findElement(By.partialLinkText("Proved by finding")).click();
      assertThat(ids(".result[open]:not([hidden])")).containsExactly(FIELD, PROVED);
      assertThat(focused()).isEqualTo(FIELD);
      press(Keys.ESCAPE);
    }
  }

  @Test
  void theTestsThatWereNotCheckedAreAList() {
    browser.findElement(By.linkText("Not checked")).click();
    one("#notes + ul summary").click();
    assertThat(browser.findElements(By.cssSelector("#notes + ul details li")))
        .hasSize(131)
        .last()
        .extracting(WebElement::getText)
        .isEqualTo("a.OrdersTest#pays130");
    assertThat(one("main").getText()).doesNotContain("More notes");
  }

  @Test
  void aFailureShowsSourceLinesInLanesAndLibraryStepsOnAClick() {
    open("#" + FAILURE);
    List<WebElement> steps = browser.findElements(By.cssSelector(".lanes .step"));
    assertThat(steps.get(0).getRect().getX()).isLessThan(steps.get(1).getRect().getX());
    assertThat(steps.get(1).getText()).contains("used.add(code);");
    assertThat(one(".critical").getText()).contains("the failure depends on this switch");
    assertThat(steps.get(0).getText()).doesNotContain("Cache.table");
    one(".lanes summary").click();
    assertThat(steps.get(0).getText()).contains("Cache.table");
  }

  @Test
  void nothingIsCutOffOnAPhone() {
    browser.executeScript("document.querySelectorAll('details').forEach(part => part.open = true)");
    assertThat(one(".pair").getCssValue("grid-template-columns")).contains(" ");
    resize(400);
    browser.executeScript(
        "document.querySelectorAll('p, h3, li, summary, td:first-child:not(:empty)').forEach(part => part.append(' ' + 'org.springframework.'.repeat(6)))");
    assertThat(one(".pair").getCssValue("grid-template-columns")).doesNotContain(" ");
    assertThat(
            browser.executeScript(
                "return [...document.querySelectorAll('body *')].filter(part => part.getBoundingClientRect().right > innerWidth).map(part => part.outerHTML)"))
        .isEqualTo(List.of());
    assertThat(one(".threads th:last-child").getRect().getWidth()).isGreaterThan(120);
    assertThat(one(".explored td").getRect().getWidth()).isGreaterThan(300);
  }

  @ParameterizedTest
  @CsvSource({"light, 1", "dark, -1"})
  void theTextStandsOutInBothColorSchemes(String scheme, int sign) {
    browser.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    assertThat(sign * (brightness("background-color") - brightness("color"))).isGreaterThan(150);
  }

  private static int brightness(String property) {
    return Pattern.compile("\\d+")
            .matcher(one("body").getCssValue(property))
            .results()
            .limit(3)
            .mapToInt(part -> Integer.parseInt(part.group()))
            .sum()
        / 3;
  }
}
