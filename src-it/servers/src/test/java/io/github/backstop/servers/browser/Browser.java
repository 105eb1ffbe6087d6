// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Headless Chromium under Selenium. Browser and driver are Debian's, so Selenium Manager never runs. */
final class Browser implements AutoCloseable {

    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final ChromeDriver driver;
    private int clicks;
    private String visited;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
        resize(1440, 900);
    }

    /** @param directory receives the profile and the log */
    static Browser open(Path directory) throws IOException {
        for (Path needed : List.of(CHROMIUM, DRIVER)) {
            assertThat(Files.isExecutable(needed)).as("%s is missing, and without it this profile cannot run: as root, "
                    + "apt-get install chromium chromium-driver", needed).isTrue();
        }
        Files.createDirectories(directory);
        ChromeOptions options = new ChromeOptions().setBinary(CHROMIUM.toFile()).addArguments("--headless",
                "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage",
                "--user-data-dir=" + Files.createTempDirectory(directory, "profile"));
        // the admin console embeds pages from its vendor's site
        options.addArguments("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE " + Keycloak.HOST,
                "--no-proxy-server");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // Chromium does not start as root with its sandbox
        }
        return new Browser(new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER.toFile())
                .withTimeout(PATIENCE).withLogFile(directory.resolve("chromedriver.log").toFile()).build(), options));
    }

    void visit(String url) {
        visited = url;
        driver.get(url);
    }

    void reload() {
        driver.navigate().refresh();
    }

    void back() {
        driver.navigate().back();
    }

    String url() {
        return driver.getCurrentUrl();
    }

    String title() {
        return driver.getTitle();
    }

    String source() {
        return driver.getPageSource();
    }

    void deleteCookies() {
        driver.get("about:blank"); // a live page would notice, and its reload could replace the next visit
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    boolean isSecureCookie(String name) {
        return driver.manage().getCookieNamed(name).isSecure();
    }

    void acceptAnyCertificate() {
        driver.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Returns the directory that receives downloads from now on. */
    Path downloadBelow(Path parent) throws IOException {
        Path directory = Files.createTempDirectory(parent, "downloads");
        driver.executeCdpCommand("Browser.setDownloadBehavior",
                Map.of("behavior", "allow", "downloadPath", directory.toString()));
        return directory;
    }

    void click(String selector) {
        click(By.cssSelector(selector));
    }

    /** Clicks with the mouse, once the element is visible, enabled and not covered. */
    void click(By element) {
        patiently("a click on " + element).untilAsserted(() -> {
            assertThat(run("return document.readyState")).isEqualTo("complete");
            WebElement found = driver.findElement(element);
            assertThat(found.isEnabled()).isTrue();
            found.click();
        });
        clicks++;
    }

    int clicks() {
        return clicks;
    }

    /** Replaces the content of a field. */
    void type(String selector, CharSequence... keys) {
        patiently("the field " + selector).untilAsserted(() -> driver.findElement(By.cssSelector(selector)).clear());
        driver.findElement(By.cssSelector(selector)).sendKeys(keys);
    }

    /** The text of each visible match, read in one step because the page refreshes itself. */
    List<String> texts(String selector) {
        return ((List<?>) run("return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility())"
                + ".map(e => e.innerText.trim())", selector)).stream().map(String::valueOf).toList();
    }

    void awaitText(String selector, String... parts) {
        patiently(selector).untilAsserted(() -> assertThat(String.join("\n", texts(selector))).contains(parts));
    }

    void awaitCount(String selector, int count) {
        patiently(selector).untilAsserted(() -> assertThat(texts(selector)).hasSize(count));
    }

    /** The result of a function's body, in the page. */
    Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Waits until the function's body returns true, whatever page the browser is on meanwhile. */
    void awaitTrue(String what, String script, Object... arguments) {
        patiently(what).until(() -> Boolean.TRUE.equals(run(script, arguments)));
    }

    /** Script errors, policy violations and failed requests since the last call. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
    }

    void photograph(Path file) throws IOException {
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Writes the page in light, dark and narrow form, for a person to look at. */
    void photographForms(String name) throws IOException {
        Path directory = Files.createDirectories(Installation.TARGET.resolve("screens"));
        fitPage(1440);
        for (String scheme : List.of("dark", "light")) {
            driver.executeCdpCommand("Emulation.setEmulatedMedia",
                    Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
            photograph(directory.resolve(name + "-" + scheme + ".png"));
        }
        fitPage(400);
        photograph(directory.resolve(name + "-narrow.png"));
        resize(1440, 900);
    }

    private void fitPage(int width) {
        resize(width, 600);
        resize(width, Math.min(2400, ((Number) run("return document.documentElement.scrollHeight")).intValue()));
    }

    void setCookie(String name, String value) {
        driver.executeCdpCommand("Network.setCookie",
                Map.of("name", name, "value", value, "url", visited, "path", "/"));
    }

    private static ConditionFactory patiently(String what) {
        return await(what).pollInterval(Duration.ofMillis(250)).ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
