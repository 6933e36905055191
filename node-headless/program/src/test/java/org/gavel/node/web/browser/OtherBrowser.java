package org.gavel.node.web.browser;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gavel.testing.Eventually;
import org.openqa.selenium.ImmutableCapabilities;
import org.openqa.selenium.remote.RemoteWebDriver;

/** Runs Firefox or WebKitGTK through its WebDriver server. The browser sends every request to one proxy. */
final class OtherBrowser implements AutoCloseable {
    /** Names a browser engine and the programs that it needs. */
    enum Engine {
        FIREFOX("../../target/tools/geckodriver/bin/geckodriver", FIREFOX_ESR),
        /** This is the engine of Safari. It has no headless mode. */
        WEBKIT("/usr/bin/WebKitWebDriver", "/usr/bin/Xvfb");

        private final File driver;
        private final File other;

        Engine(String driver, String other) {
            this.driver = new File(driver);
            this.other = new File(other);
        }

        /** Skips the test unless the browser is installed. */
        void assumeInstalled() {
            assumeTrue(
                    driver.canExecute() && other.canExecute(),
                    driver + " or " + other + " is missing; .ci/install adds them");
        }
    }

    private static final String FIREFOX_ESR = "/usr/bin/firefox-esr";

    private final Deque<Process> processes = new ArrayDeque<>();
    private RemoteWebDriver driver;

    /** Starts the browser, which keeps its files in the given folder. */
    RemoteWebDriver start(Engine engine, FaultyProxy proxy, Path home) throws Exception {
        int port = freePort();
        ProcessBuilder server = new ProcessBuilder(engine.driver.getPath(), "--port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.DISCARD);
        server.environment().keySet().retainAll(List.of("PATH"));
        server.environment().put("HOME", home.toString());
        String address = "127.0.0.1:" + proxy.port();
        Map<String, Object> capabilities = new HashMap<>();
        capabilities.put("proxy", Map.of("proxyType", "manual", "httpProxy", address, "sslProxy", address));
        switch (engine) {
            case FIREFOX ->
                capabilities.put(
                        "moz:firefoxOptions",
                        Map.of(
                                "binary", FIREFOX_ESR,
                                "args", List.of("-headless"),
                                "prefs",
                                        Map.of(
                                                "network.proxy.failover_direct",
                                                false,
                                                "network.proxy.allow_bypass",
                                                false,
                                                "network.dns.disabled",
                                                true)));
            case WEBKIT -> server.environment().put("DISPLAY", ":" + startDisplay(engine));
        }
        processes.push(server.start());
        Eventually.USUALLY.holds("the WebDriver server listens", () -> isListening(port));
        driver = new RemoteWebDriver(
                URI.create("http://127.0.0.1:" + port).toURL(), new ImmutableCapabilities(capabilities), false);
        return driver;
    }

    private String startDisplay(Engine engine) throws IOException {
        processes.push(new ProcessBuilder(engine.other.getPath(), "-displayfd", "1", "-nolisten", "tcp")
                .redirectError(Redirect.DISCARD)
                .start());
        return processes.peek().inputReader().readLine();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static boolean isListening(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            if (driver != null) {
                driver.quit();
            }
        } finally {
            for (Process process : processes) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroy();
                process.onExit().join();
            }
        }
    }
}
