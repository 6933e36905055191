package org.gavel.desktop.screens.cluster;

import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/**
 * The view model of the Cluster screen while it has no node to show.
 *
 * @param starting the number of nodes that the app is starting
 * @param answered the names of the clusters that have answered the last search; empty until one has finished
 */
record EmptyModel(FeedMode mode, int starting, FeedSettings settings, Optional<List<String>> answered) {
    /** Returns whether the app is looking for a live cluster. */
    boolean isSearching() {
        return mode == FeedMode.LIVE && starting == 0;
    }

    /** Returns whether a search has finished without an answer from the cluster. */
    boolean isMissing() {
        return isSearching()
                && answered.filter(names -> !names.contains(settings.cluster())).isPresent();
    }

    boolean isLoopback() {
        return settings.bind().equals(FeedSettings.LOOPBACK) || settings.bind().startsWith("127.");
    }

    String title() {
        return switch (mode) {
            case REPLAY -> "No nodes at this point in the recording";
            case SIMULATION -> "Starting the simulated nodes";
            case LIVE ->
                isSearching() ? searchTitle() : "Starting " + Plurals.count(starting, "node") + " on this computer";
        };
    }

    private String searchTitle() {
        String name = "“" + settings.cluster() + "”";
        if (isMissing()) {
            return "No cluster named " + name + " was found";
        }
        return (answered.isPresent() ? "Connecting to " : "Looking for ") + name;
    }

    String explanation() {
        if (mode == FeedMode.REPLAY) {
            return "Press Play, or skip ahead.";
        }
        if (!isMissing()) {
            return "The nodes will appear in a few seconds.";
        }
        String scope = isLoopback()
                ? "The app is listening to this computer only. Nodes on other computers are not shown."
                : "Nodes announce themselves by broadcast and appear here as soon as they are found."
                        + (settings.words() == null
                                ? " The command below starts a lab's node, which anybody on the network can use and kill."
                                : "");
        List<String> others = answered.orElseThrow();
        if (others.isEmpty()) {
            return scope;
        }
        return (others.size() == 1 ? "Another cluster has answered: " : "Other clusters have answered: ")
                + ClusterPhrases.list(others) + ". " + scope;
    }

    /** Returns the command that starts a node which this app would find. */
    String command() {
        return (JvmLauncher.installedCommand() == null ? "java -jar gavel-node.jar" : "gavel-node")
                + " node --cluster " + quoted(settings.cluster(), Computer.Platform.current())
                + " --port " + settings.port()
                + (settings.bind().equals(FeedSettings.LOOPBACK) ? "" : " --bind " + settings.bind())
                + accessOption();
    }

    /** On a network, a node refuses to start until it is told who may use it. */
    private String accessOption() {
        if (settings.words() != null) {
            return " --passphrase-file passphrase.txt";
        }
        return isLoopback() ? "" : " --allow-faults";
    }

    /** Quotes a word for the system's shell. The shell of Windows has no single quotes. */
    static String quoted(String word, Computer.Platform platform) {
        if (word.matches("[A-Za-z0-9._-]+")) {
            return word;
        }
        return platform == Computer.Platform.WINDOWS
                ? '"' + word.replace("\"", "\\\"") + '"'
                : "'" + word.replace("'", "'\\''") + "'";
    }
}
