package dev.redflag.report.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.report.Samples;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.junit.jupiter.params.provider.ValueSource;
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
    ChangeSample.writeReport(directory.resolve("change"));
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

  private static void openChange(String fragment) {
    browser.get("about:blank");
    browser.get(directory.resolve("change/index.html").toUri() + fragment);
  }

  /** Lets the page handle the events that it has queued. */
  private static void settle() {
    browser.executeAsyncScript("requestAnimationFrame(() => setTimeout(arguments[0]))");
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
    assertThat(one("[id='" + ELEMENT + "'] .command button").getText()).isEqualTo("Copy");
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
  void theFilterStillAppliesAfterAVisitToAnotherPage() {
    // With this listener, the browser loads the page again and then restores its form.
    browser.executeScript("addEventListener('unload', () => {})");
    press("/", "Shelf.TITLES");
    browser.findElement(By.linkText("Coverage and blind spots")).click();
    browser.navigate().back();
    settle();
    assertThat(one("input").getDomProperty("value")).isEqualTo("Shelf.TITLES");
    assertThat(shown()).containsExactly(LIKELY);
  }

  @Test
  void goingBackFromAProofShowsItsCandidate() {
    one("[id='" + PROVED + "'] > summary").click();
    browser.findElement(By.partialLinkText("Proved by finding")).click();
    assertThat(focused()).isEqualTo(FIELD);
    browser.navigate().back();
    settle();
    assertThat(focused()).isEqualTo(PROVED);
    assertThat(topOf("[id='" + PROVED + "']")).isBetween(-1.0, 700.0);
  }

  private static double topOf(String selector) {
    Object top =
        browser.executeScript("return arguments[0].getBoundingClientRect().top", one(selector));
    return ((Number) Objects.requireNonNull(top)).doubleValue();
  }

  @Test
  void theResultsAboutAClassComeFirstWithTheMatchMarked() {
    openChange("");
    press("/", "Account");
    assertThat(shown()).containsExactly(FIELD, ELEMENT);
    assertThat(texts("[id='" + FIELD + "'] > summary code .hit")).containsExactly("Account");
    press(Keys.ENTER, "j", Keys.ENTER);
    settle();
    assertThat(texts("[id='" + ELEMENT + "'] .body .hit")).contains("Account");
    one("button[type='reset']").click();
    assertThat(shown()).containsExactly(ELEMENT, FIELD);
    assertThat(texts(".hit")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ledger", "a.Vault.<init>"})
  void theSearchShowsThatAClassWasNotChecked(String name) {
    openChange("");
    press("/", name);
    assertThat(one("#shown").getText()).isEqualTo("0 of 2 shown, and 1 line on what was checked");
    assertThat(one("#elsewhere").getText())
        .startsWith("Not checked: No test reaches")
        .contains(name);
  }

  @Test
  void anEntrySaysEachThingOnceAndHasItsFixOnALineOfItsOwn() {
    openChange("#" + FIELD);
    assertThat(one("[id='" + FIELD + "']").getText())
        .containsOnlyOnce("Fix:")
        .containsOnlyOnce("\nFix: do the whole update")
        .containsOnlyOnce("A guess.")
        .doesNotContain("is shared through");
  }

  @Test
  void anAnswerGivesTheOnlyAccountOfTheTests() {
    openChange("");
    assertThat(one("#account").getDomProperty("textContent"))
        .contains("Twins finished 6 of 6 tests.", "List the methods: 2")
        .doesNotContain("second pass", "failed as twins", "of 9 tests");
    assertThat(texts("#account h3")).containsExactly("Sharing");
  }

  @Test
  void theMenuHasOnlyStatusesWithResults() {
    openChange("");
    assertThat(texts("select[name='status'] option"))
        .containsExactly("all", "fails the run", "does not fail the run");
  }

  @Test
  void theCoveragePageShowsMethodsAsInTheSource() {
    openChange("");
    browser.findElement(By.linkText("Coverage and blind spots")).click();
    assertThat(texts("td")).contains("a.Parser.read(String, int[][], boolean)");
  }

  @Test
  void aPhoneShowsTheFirstResultAndWrapsSourceLinesBesideTheirNumbers() {
    resize(400);
    assertThat(topOf(".result")).isLessThan(600);
    assertThat(one(".filter small").isDisplayed()).isFalse();
    openChange("#" + FIELD);
    Object indents =
        browser.executeScript(
            "const text = new Range(); text.selectNodeContents(arguments[0]);"
                + " const rows = [...text.getClientRects()];"
                + " return rows.at(-1).left - rows[0].left > 40 && rows.at(-1).top > rows[0].top",
            one("[id='" + FIELD + "'] .source mark"));
    assertThat(indents).isEqualTo(true);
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
