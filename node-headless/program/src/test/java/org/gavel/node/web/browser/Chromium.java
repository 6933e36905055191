package org.gavel.node.web.browser;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.web.WebCluster;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.AddHasCdp;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.chromium.ChromiumDriverCommandExecutor;
import org.openqa.selenium.chromium.HasCdp;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.remote.RemoteExecuteMethod;
import org.openqa.selenium.remote.RemoteWebDriver;
import org.openqa.selenium.remote.http.ClientConfig;

/** Runs Debian's Chromium without a display, as a phone with a touch screen that reaches only the given servers. */
final class Chromium implements AutoCloseable {
    private static final File BROWSER = new File("/usr/bin/chromium");
    private static final File DRIVER = new File("/usr/bin/chromedriver");
    /**
     * Keeps the announcements for screen readers. The page removes each after a few seconds, and a test may be slower.
     */
    private static final String KEEP_ANNOUNCEMENTS =
            """
            window.announced = [];
            new MutationObserver((changes) => changes
                .filter((change) => change.target.ariaLive)
                .forEach((change) => change.addedNodes.forEach((node) => announced.push(node.textContent))))
              .observe(document, { childList: true, subtree: true });
            """;

    private final List<FaultyProxy> servers;
    private final RemoteWebDriver driver;
    private final HasCdp devTools;

    /** Skips the test unless the browser is installed. */
    static void assumeInstalled() {
        assumeTrue(BROWSER.canExecute() && DRIVER.canExecute(), BROWSER + " or " + DRIVER + " is not installed");
    }

    /**
     * Starts the browser through a command such as {@code ip netns exec}. The driver reaches it through a pipe.
     *
     * @param addresses the IP addresses that it may contact
     * @param folder takes the script that starts it
     */
    static Chromium behind(List<String> command, List<String> addresses, Path folder) throws IOException {
        Path script = Files.writeString(
                folder.resolve("chromium"),
                "#!/bin/sh\nexec " + String.join(" ", command) + " " + BROWSER + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        ChromeOptions options = new ChromeOptions().setBinary(script.toFile()).addArguments("--remote-debugging-pipe");
        return new Chromium(List.of(), Device.USUAL, options, addresses.stream().map(address -> "EXCLUDE " + address));
    }

    Chromium(List<FaultyProxy> servers, Device device) {
        this(
                servers,
                device,
                new ChromeOptions().setBinary(BROWSER),
                servers.stream().map(server -> "MAP " + server.host() + " 127.0.0.1"));
    }

    private Chromium(List<FaultyProxy> servers, Device device, ChromeOptions options, Stream<String> hostRules) {
        this.servers = servers;
        String names = hostRules.map(rule -> rule + ", ").collect(Collectors.joining());
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.WARNING);
        options.addArguments(
                "--headless",
                // The sandbox does not start for root, who runs the tests in a container.
                "--no-sandbox",
                "--disable-gpu",
                "--accept-lang=en-US",
                "--host-resolver-rules=" + names + "MAP * ~NOTFOUND",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-extensions",
                "--disable-sync",
                "--disable-features=AutofillServerCommunication,NetworkTimeServiceQuerying,OptimizationHints",
                // These give scripts the role and the name that a screen reader gets.
                "--force-renderer-accessibility",
                "--enable-blink-features=ComputedAccessibilityInfo");
        options.setExperimentalOption(
                "mobileEmulation",
                Map.of("deviceMetrics", Map.of("width", device.width(), "height", device.height(), "pixelRatio", 1)));
        options.setCapability(ChromeOptions.LOGGING_PREFS, logs);
        options.setPageLoadTimeout(Duration.ofMillis(WebCluster.PATIENCE_MS));
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER)
                .withEnvironment(device.environment())
                .withTimeout(Duration.ofMillis(WebCluster.PATIENCE_MS))
                .build();
        // The class ChromeDriver needs Selenium Manager, which downloads browsers and is left out of the build.
        AddHasCdp cdp = new AddHasCdp();
        driver = new RemoteWebDriver(
                new ChromiumDriverCommandExecutor(service, cdp.getAdditionalCommands(), ClientConfig.defaultConfig()),
                options);
        devTools = cdp.getImplementation(options, new RemoteExecuteMethod(driver));
    }

    RemoteWebDriver driver() {
        return driver;
    }

    /** Opens an empty tab in front of the others, as a scanned code does. */
    void newTab() {
        driver.switchTo().newWindow(WindowType.TAB);
        devTools("Page.addScriptToEvaluateOnNewDocument", Map.of("source", KEEP_ANNOUNCEMENTS));
    }

    /** Leaves one empty tab, and nothing that the page has stored. */
    void reset() {
        var old = driver.getWindowHandles();
        newTab();
        String fresh = driver.getWindowHandle();
        old.forEach(tab -> driver.switchTo().window(tab).close());
        driver.switchTo().window(fresh);
        devTools("Network.clearBrowserCache", Map.of());
        for (FaultyProxy server : servers) {
            devTools("Storage.clearDataForOrigin", Map.of("origin", server.url(), "storageTypes", "all"));
        }
        console();
    }

    /** Hides the tab and stops its scripts and timers, as a phone does when its screen is locked. */
    void freeze() {
        devTools("Emulation.setFocusEmulationEnabled", Map.of("enabled", false));
        devTools("Page.setWebLifecycleState", Map.of("state", "frozen"));
    }

    void wake() {
        devTools("Page.setWebLifecycleState", Map.of("state", "active"));
        devTools("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    }

    /** Chooses the theme "light" or "dark", and turns animations off. */
    void setTheme(String theme) {
        List<Map<String, String>> features = List.of(
                Map.of("name", "prefers-color-scheme", "value", theme),
                Map.of("name", "prefers-reduced-motion", "value", "reduce"));
        devTools("Emulation.setEmulatedMedia", Map.of("features", features));
    }

    /** Sets the languages that this tab prefers, separated by commas. */
    void setLanguages(String tags) {
        Object agent = driver.executeScript("return navigator.userAgent");
        devTools("Emulation.setUserAgentOverride", Map.of("userAgent", agent, "acceptLanguage", tags));
    }

    /** Returns the screen as a PNG file. */
    byte[] screenshot() {
        return Base64.getDecoder()
                .decode((String) devTools("Page.captureScreenshot", Map.of()).get("data"));
    }

    /** Returns the errors and warnings of all tabs since the last call. They include violations of the CSP. */
    List<String> console() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    Map<String, Object> devTools(String command, Map<String, Object> parameters) {
        return devTools.executeCdpCommand(command, parameters);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
