package org.gavel.desktop.launch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.node.credentials.Passphrases;
import org.gavel.node.options.SharedOptions;
import org.gavel.node.text.Durations;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Names;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** What the window is told at its start. What is not told comes from the person's preferences. */
@Command(name = "gavel-desktop", mixinStandardHelpOptions = true, usageHelpAutoWidth = true, sortOptions = false,
    versionProvider = ManifestVersion.class, description = "The Gavel desktop app: see the ring, bid, kill a node and watch the re-election.",
    footer = {"", "Examples:", "  gavel-desktop --demo", "  gavel-desktop --cluster hall --bind lan", "  gavel-desktop --demo --snapshot ring.png --theme dark"})
public final class DesktopOptions {
    private static final int PEERS_MAX = 128;
    private static final int CLUSTER_CHARS_MAX = 64;
    private static final int SIZE_MIN = 400;
    private static final int SIZE_MAX = 4_096;

    /** Width and height of the window. */
    public record Size(int width, int height) { }

    @Spec
    private CommandSpec spec;

    @Option(names = "--demo", description = "start a demo cluster of seven nodes on this machine; they stop when the app closes")
    public boolean demo;

    String cluster = "gavel";
    /** Whether an option or a setting has named the cluster. */
    private boolean clusterNamed;
    Integer port;
    public List<Address> peers = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "name of the cluster (default: choose from a list, or gavel)")
    void cluster(String name) {
        clusterNamed = name != null;
        cluster = clusterNamed ? name("--cluster", name, CLUSTER_CHARS_MAX) : cluster;
    }

    @Option(names = "--event", paramLabel = "NAME", description = "open an event of this computer, by its title or its name")
    String event;

    @Option(names = "--port", paramLabel = "PORT", description = "UDP port for discovery (default: from the preferences, initially 45454)")
    void port(int number) {
        require(number >= 1 && number <= 65_535, "--port must be between 1 and 65535, not " + number);
        port = number;
    }

    @Option(names = "--bind", paramLabel = "WHERE",
        description = "loopback, lan, a network interface, or an address of this machine (default: from the preferences, initially loopback)")
    String bind;

    @Option(names = "--peer", paramLabel = "HOST[:PORT]", split = ",", converter = PeerConverter.class,
        description = "a machine to contact directly, for networks that block broadcasts or the replies to them; may be repeated")
    void peers(List<Address> addresses) {
        require(addresses.size() <= PEERS_MAX, "--peer may be given at most " + PEERS_MAX + " times");
        peers = addresses;
    }

    Phrase words;

    @Option(names = "--passphrase-file", paramLabel = "FILE", description = "file with the passphrase of a secured cluster, as printed by 'gavel-node phrase'; without this option the app asks for it")
    void words(Path file) {
        try {
            words = Passphrases.read(file).phrase();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--passphrase-file: " + e.getMessage(), e);
        }
    }

    String as;

    @Option(names = "--as", paramLabel = "NAME", description = "the bidder identity on this machine to use (default: from the preferences)")
    void as(String name) {
        as = name("--as", name, Names.CHARS_MAX);
    }

    @Option(names = "--read-only", description = "watch only: disable bidding, starting auctions and injecting faults")
    boolean readOnly;

    @Option(names = "--history", paramLabel = "FILE", description = "append the app's requests to real clusters and their answers to FILE, for 'gavel-node check-history'")
    Path history;

    @Option(names = "--replay", paramLabel = "FILE", description = "open a recording that was exported from the Timeline screen")
    Path replay;

    @Option(names = "--at", paramLabel = "TIME", converter = PlaceConverter.class,
        description = "with --replay: the position in the recording, such as 0:07 or 7s (default: the app plays from the beginning, and --snapshot shows the end)")
    Long atMs;

    @Option(names = "--lesson", paramLabel = "FILE", description = "open a lesson file on the Learn screen")
    Path lesson;

    @Option(names = "--snapshot", paramLabel = "FILE", description = "save a screen as FILE.png, or the last election's handout as FILE.html, and exit; needs no display")
    public Path snapshot;

    @Option(names = "--screen", paramLabel = "NAME", converter = ScreenConverter.class,
        description = "which screen to open: cluster, auctions, timeline, charts, preferences, learn or checkout; in an event also overview or guests"
            + " (default: cluster, or overview with --event)")
    ScreenId screen;

    Boolean dark;

    @Option(names = "--theme", paramLabel = "THEME", description = "dark or light (default: from the preferences)")
    void theme(String theme) {
        require(theme.equals("dark") || theme.equals("light"), "--theme must be dark or light, not '" + theme + "'");
        dark = theme.equals("dark");
    }

    @Option(names = "--size", paramLabel = "WIDTHxHEIGHT", converter = SizeConverter.class, description = "size of the window (default: its last size, initially 1440x900)")
    Size size;

    /** Returns true if the options do not say what to show, so that the user chooses on the start screen. */
    boolean startsWithChoice() {
        return !demo && !clusterNamed && replay == null && lesson == null && event == null && screen() == ScreenId.CLUSTER;
    }

    /** Returns the first screen. */
    ScreenId screen() {
        return screen != null ? screen : event == null ? ScreenId.CLUSTER : ScreenId.OVERVIEW;
    }

    /** What no option can say by itself. */
    public void check() {
        require(snapshot == null || !snapshot.toString().matches("(?i).*\\.pdf"), "--snapshot writes no PDF; save the handout as FILE.html, and print that in a browser");
        require(event == null || !demo && replay == null && lesson == null && snapshot == null, "--event cannot be combined with --demo, --replay, --lesson or --snapshot");
        require(atMs == null || replay != null, "--at is a position in a recording, so it needs --replay FILE");
    }

    /** Of a picture, which has no last time. */
    public Size pictureSize() {
        return size == null ? new Size(1_440, 900) : size;
    }

    private String name(String option, String typed, int charsMax) {
        try {
            return Names.parse(typed, charsMax);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage(), e);
        }
    }

    private void require(boolean holds, String sentence) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), sentence);
        }
    }

    /** As a node takes it: a machine, with a port or without. */
    static final class PeerConverter implements ITypeConverter<Address> {
        @Override
        public Address convert(String text) {
            try {
                return SharedOptions.peer(text);
            } catch (TypeConversionException e) {
                throw new TypeConversionException("--peer takes HOST:PORT, not '" + text + "': " + e.getMessage());
            }
        }
    }

    /** Minutes and seconds as the replay's bar shows them, or a time as anywhere else. */
    static final class PlaceConverter implements ITypeConverter<Long> {
        private static final Pattern SHOWN = Pattern.compile("(\\d{1,4}):([0-5]\\d)(?:[.,](\\d{1,3}))?");

        @Override
        public Long convert(String text) {
            Matcher shown = SHOWN.matcher(Digits.field(text));
            if (shown.matches()) {
                String thousandths = shown.group(3) == null ? "000" : (shown.group(3) + "00").substring(0, 3);
                return (Long.parseLong(shown.group(1)) * 60 + Long.parseLong(shown.group(2))) * 1_000 + Long.parseLong(thousandths);
            }
            try {
                return Durations.parse(text, 0);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("--at: " + e.getMessage());
            }
        }
    }

    /** A screen by its word. */
    static final class ScreenConverter implements ITypeConverter<ScreenId> {
        @Override
        public ScreenId convert(String text) {
            for (ScreenId screen : ScreenId.values()) {
                if (screen.word().equals(text.toLowerCase(Locale.ROOT))) {
                    return screen;
                }
            }
            throw new TypeConversionException("--screen must be cluster, auctions, timeline, charts, preferences, learn, checkout, overview or guests, not '" + text + "'");
        }
    }

    /** Such as 1600x1000. */
    static final class SizeConverter implements ITypeConverter<Size> {
        @Override
        public Size convert(String text) {
            if (Digits.toAscii(text).matches("[0-9]{3,4}x[0-9]{3,4}")) {
                String[] parts = Digits.toAscii(text).split("x");
                Size size = new Size(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
                if (Math.min(size.width(), size.height()) >= SIZE_MIN && Math.max(size.width(), size.height()) <= SIZE_MAX) {
                    return size;
                }
            }
            throw new TypeConversionException("--size must be WIDTHxHEIGHT, each between " + SIZE_MIN + " and " + SIZE_MAX + ", not '" + text + "'");
        }
    }
}
