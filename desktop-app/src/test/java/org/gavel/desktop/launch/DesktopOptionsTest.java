package org.gavel.desktop.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.stage.Stage;
import org.gavel.desktop.model.preferences.PreferencesFile;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

class DesktopOptionsTest {
    private static DesktopOptions parse(String... arguments) {
        DesktopOptions options = new DesktopOptions();
        new CommandLine(options).parseArgs(arguments);
        return options;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"--port 0|--port must be between 1 and 65535, not 0", "--port 70000|not 70000", "--peer here|--peer takes HOST:PORT, not 'here'",
        "--screen kitchen|--screen must be cluster, auctions, timeline, charts, preferences, learn, checkout, overview or guests, not 'kitchen'", "--theme pink|--theme must be dark or light, not 'pink'",
        "--at 5|'5' can mean 5s or 5m", "--at soon|--at: ", "--size big|--size must be WIDTHxHEIGHT", "--size 99x9999|--size must be WIDTHxHEIGHT", "--as  |--as", "--nonsense|Unknown option"})
    void shouldNameWhatIsWrongOnTheCommandLine(String line, String words) {
        assertThatThrownBy(() -> parse(line.split(" "))).isInstanceOf(ParameterException.class).hasMessageContaining(words);
    }

    @ParameterizedTest
    @CsvSource({"--read-only, true", "--bind lan, true", "--demo, false", "--cluster gavel, false", "--screen learn, false", "--event spring, false"})
    void shouldListTheClustersUnlessAnOptionSaysWhatToShow(String line, boolean lists) {
        assertThat(parse(line.split(" ")).startsWithChoice()).isEqualTo(lists);
    }

    @Test
    void shouldOpenAnEventOnItsOverviewButNeverForASnapshot(@TempDir Path empty) {
        assertThat(parse("--event", "spring").screen()).isEqualTo(ScreenId.OVERVIEW);
        assertThat(parse("--event", "spring", "--screen", "cluster").screen()).isEqualTo(ScreenId.CLUSTER);
        assertThatThrownBy(parse("--event", "spring", "--snapshot", "a.png")::check).hasMessageContaining("--event cannot be combined");
        Map<String, String> environment = Map.of("XDG_CONFIG_HOME", empty.toString(), "XDG_STATE_HOME", empty.toString());
        assertThatThrownBy(() -> new Start(parse("--event", "spring"), environment, Computer.Platform.LINUX)).hasMessageContaining("This computer knows no event 'spring'");
    }

    @Test
    void shouldRefuseAClustersNameThatNobodyCanRead() {
        assertThatThrownBy(() -> parse("--cluster", "a\u0007b")).isInstanceOf(ParameterException.class).hasMessageContaining("cannot be shown");
        assertThatThrownBy(() -> parse("--cluster", "x".repeat(65))).isInstanceOf(ParameterException.class).hasMessageContaining("at most 64");
    }

    @ParameterizedTest
    @CsvSource({"0:07, 7000", "12:30.5, 750500", "7s, 7000", "1m30, 90000", "0, 0"})
    void shouldTakeAPlaceAsTheReplaysBarShowsIt(String typed, long ms) {
        assertThat(parse("--replay", "x", "--at", typed).atMs).isEqualTo(ms);
        assertThatThrownBy(parse("--at", typed)::check).hasMessage("--at is a position in a recording, so it needs --replay FILE");
    }

    @Test
    void shouldTakeWhatANodeTakes() {
        DesktopOptions options = parse("--cluster", "hall", "--port", "40400", "--bind", "lan", "--peer", "10.0.0.5:1", "--peer", "10.0.0.6:2", "--read-only", "--screen",
            "Auctions", "--size", "1000x700");
        assertThat(options.cluster).isEqualTo("hall");
        assertThat(options.port).isEqualTo(40_400);
        assertThat(options.bind).isEqualTo("lan");
        assertThat(options.peers).hasSize(2);
        assertThat(options.readOnly).isTrue();
        assertThat(options.screen).isEqualTo(ScreenId.AUCTIONS);
        assertThat(options.size).isEqualTo(new DesktopOptions.Size(1_000, 700));
        assertThat(options.dark).as("as in the preferences").isNull();
    }

    @Test
    void shouldHoldForOneRunAndLeaveThePreferencesAlone(@TempDir Path home) throws IOException {
        Path kept = Files.createDirectories(home.resolve("gavel")).resolve(PreferencesFile.NAME);
        Files.writeString(kept, "{\"dark\":false,\"fontPx\":14,\"place\":\"900x700+20+30\"}");
        TestWindow.open(FakeFeed.ringOf(1)).close();
        Start start = new Start(parse("--theme", "dark", "--size", "1000x720", "--port", "45999", "--screen", "preferences"), Map.of("XDG_CONFIG_HOME", home.toString(), "XDG_STATE_HOME", home.toString()), Computer.Platform.LINUX);
        TestWindow.run(() -> {
            Stage stage = start.open(FakeFeed.ringOf(1), VirtualTime.clock());
            stage.show();
            assertThat(stage.getWidth()).isEqualTo(1_000);
            assertThat(((ToggleButton) stage.getScene().lookup("#" + Ids.Preferences.DARK)).isSelected()).isTrue();
            ((Slider) stage.getScene().lookup("#" + Ids.Preferences.FONT)).setValue(18);
            stage.hide();
        });
        assertThat(kept).content().contains("\"dark\": false", "\"fontPx\": 18", "\"port\": 45454", "\"place\": \"900x700+20+30\"");
    }
}
