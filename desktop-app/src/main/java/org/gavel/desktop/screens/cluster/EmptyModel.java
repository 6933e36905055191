package org.gavel.desktop.screens.cluster;

import java.util.List;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.Computer;

/**
 * The view model of the Cluster screen while it has no node to show.
 *
 * @param starting the number of nodes that the app is starting
 * @param others the names of the other clusters that have answered
 */
record EmptyModel(FeedMode mode, int starting, FeedSettings settings, List<String> others) {
    /** Returns whether the app is looking for a live cluster, in which case it offers ways to get one. */
    boolean isSearching() {
        return mode == FeedMode.LIVE && starting == 0;
    }

    boolean isLoopback() {
        return settings.bind().equals("loopback") || settings.bind().startsWith("127.");
    }

    String title() {
        return switch (mode) {
            case REPLAY -> "No nodes at this point in the recording";
            case SIMULATION -> "Starting the simulated nodes";
            case LIVE ->
                isSearching()
                        ? "No cluster named “" + settings.cluster() + "” was found"
                        : "Starting " + Plurals.count(starting, "node") + " on this computer";
        };
    }

    String explanation() {
        if (mode == FeedMode.REPLAY) {
            return "Press Play, or skip ahead.";
        }
        if (!isSearching()) {
            return "The nodes will appear in a few seconds.";
        }
        String scope = isLoopback()
                ? "The app is listening to this computer only. Nodes on other computers are not shown."
                : "Nodes announce themselves by broadcast and appear here as soon as they are found.";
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
                + (settings.bind().equals("loopback") ? "" : " --bind " + settings.bind());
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
