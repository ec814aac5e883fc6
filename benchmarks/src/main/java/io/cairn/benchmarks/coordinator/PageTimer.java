package io.cairn.benchmarks.coordinator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.ScriptTimeoutException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * Times how long a dashboard page takes to open. The browser is a headless Chromium whose cache is
 * disabled.
 *
 * <p>A page shows its content in boxes called <em>cards</em>, and a card appears only after its
 * data has been loaded. The measured time runs from the start of the navigation until the first
 * card has been painted. It is taken from the browser's own clock.
 */
final class PageTimer implements AutoCloseable {
  private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
  private static final Duration BOUND = Duration.ofSeconds(30);

  /**
   * A script that waits for the first card to appear, lets two more frames pass, and then records
   * the time. By then the card has been painted.
   */
  private static final String NOTE_OPENED =
      """
      window.cairnOpened = new Promise((done) => {
        const look = () => {
          if (document.querySelector('main .card') === null) return;
          watch.disconnect();
          requestAnimationFrame(() => requestAnimationFrame(() => done(performance.now())));
        };
        const watch = new MutationObserver(look);
        watch.observe(document, { childList: true, subtree: true });
      });
      """;

  private final ChromeDriver driver;

  private PageTimer(ChromeDriver driver) {
    this.driver = driver;
  }

  /**
   * Starts the browser.
   *
   * @param profile the directory for the browser's files
   * @throws IOException if Chromium or its driver is not installed
   */
  static PageTimer start(Path profile) throws IOException {
    if (!Files.isExecutable(DRIVER) || !Files.isExecutable(CHROMIUM)) {
      throw new IOException(
          CHROMIUM + " or " + DRIVER + " is missing; install chromium and chromium-driver");
    }
    ChromeOptions options = new ChromeOptions();
    options.setBinary(CHROMIUM.toFile());
    options.addArguments(
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--window-size=1200,800",
        "--user-data-dir=" + profile);
    options.setPageLoadTimeout(BOUND);
    options.setScriptTimeout(BOUND);
    ChromeDriver driver =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(DRIVER.toFile()).build(),
            options);
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.setCacheDisabled", Map.of("cacheDisabled", true));
    driver.executeCdpCommand(
        "Page.addScriptToEvaluateOnNewDocument", Map.of("source", NOTE_OPENED));
    return new PageTimer(driver);
  }

  /** Returns the browser's name and version. */
  String version() {
    return "Chromium " + driver.getCapabilities().getBrowserVersion();
  }

  /** Loads a page from scratch and returns how many milliseconds that took. */
  double open(String url) {
    // Leave the dashboard first. Otherwise only the URL's fragment would change, and the page would
    // not be reloaded.
    driver.get("about:blank");
    driver.get(url);
    try {
      Object millis =
          driver.executeAsyncScript("const done = arguments[0]; window.cairnOpened.then(done)");
      return ((Number) Objects.requireNonNull(millis)).doubleValue();
    } catch (ScriptTimeoutException e) {
      Object shows = driver.executeScript("return document.body.innerText.slice(0, 500)");
      throw new WebDriverException(url + " did not open; it shows: " + shows, e);
    }
  }

  @Override
  public void close() {
    driver.quit();
  }
}
