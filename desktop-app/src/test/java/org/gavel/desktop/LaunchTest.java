package org.gavel.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.gavel.desktop.launch.DesktopOptions;
import org.gavel.desktop.launch.Start;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.node.options.Settings;
import org.gavel.node.options.SharedOptions;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Tests how the app uses its settings and folders at start-up. */
@Timeout(240)
class LaunchTest {
    @TempDir
    Path folder;

    @Test
    void shouldTakeEveryPeerFromTheSettings() throws IOException {
        Path file = Files.writeString(folder.resolve("config"), "peer = 127.0.0.1\npeer = 127.0.0.2:45000\n");
        DesktopOptions options = new DesktopOptions();

        new CommandLine(options)
                .setDefaultValueProvider(
                        new Settings(Map.of("GAVEL_CONFIG", file.toString()), Computer.Platform.LINUX, "/nowhere"))
                .parseArgs();

        assertThat(options.peers).hasSize(2);
    }

    @Test
    void shouldReadThePassphraseFileFromItsSettingUnlessItIsUnreadable() throws IOException {
        Path passphrase = Files.writeString(folder.resolve("passphrase"), "amber kite lemon otter wire\n");
        String name = "passphrase-file";
        OptionSpec option =
                new CommandLine(new DesktopOptions()).getCommandSpec().findOption("--" + name);
        assertThat(SharedOptions.setting(settings(name, passphrase), option)).isEqualTo(passphrase.toString());
        assertThat(SharedOptions.setting(settings(name, folder.resolve("missing")), option))
                .isNull();
    }

    private Settings settings(String name, Path value) throws IOException {
        Path file = Files.writeString(folder.resolve("config"), name + " = " + value + "\n");
        return new Settings(Map.of("GAVEL_CONFIG", file.toString()), Computer.Platform.LINUX, "/nowhere");
    }

    @Test
    void shouldOpenAndSayWhatItCannotSave() throws IOException {
        // A file in the folder's place blocks writing even for root, who ignores permissions.
        Path blocked = Files.createFile(folder.resolve("blocked"));
        TestWindow.open(FakeFeed.ringOf(1)).close();
        DesktopOptions options =
                CommandLine.populateCommand(new DesktopOptions(), "--bind", "loopback", "--port", "46597");
        Start start = new Start(
                options,
                Map.of("XDG_CONFIG_HOME", blocked.toString(), "XDG_STATE_HOME", blocked.toString()),
                Computer.Platform.LINUX);
        Stage stage = TestWindow.call(() -> start.open(FakeFeed.ringOf(1), VirtualTime.clock()));
        try {
            TestWindow.run(stage::show);
            TestWindow.await("the warning", () -> stage.getScene().getRoot().lookupAll(".toast .label").stream()
                    .map(label -> ((Label) label).getText())
                    .anyMatch(text -> text.contains("identity cannot be saved") && text.contains(blocked.toString())));
        } finally {
            TestWindow.run(stage::hide);
        }
    }

    @Test
    void shouldOfferTheListOfClustersWhileListeningToThisComputerOnly() {
        try (TestWindow window = TestWindow.open(new FakeFeed())) {
            Label listening = window.find(Ids.Cluster.LISTENING, Label.class);
            assertThat(TestWindow.call(listening::getText)).contains("listening to this computer only");

            // The test's feed stands in for the network, so no socket is opened.
            TestWindow.run(window.find(Ids.Cluster.FIND_CLUSTERS, Button.class)::fire);

            assertThat(TestWindow.call(window.window()::isAtStart)).isTrue();
        }
    }
}
