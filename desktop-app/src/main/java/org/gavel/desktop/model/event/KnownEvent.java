package org.gavel.desktop.model.event;

import java.util.List;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.node.event.EventNetwork;
import org.gavel.node.event.SavedEvent;
import org.gavel.protocol.seal.Phrase;

/**
 * An event that this computer remembers, as its files described it a moment ago.
 *
 * @param bind the network on which the event is found now, in the form of {@code --bind}
 * @param running whether its background service runs on this computer
 * @param problems a message with its remedy for each problem of this computer
 * @param networks the networks that this computer is connected to
 */
public record KnownEvent(
        SavedEvent saved,
        Phrase passphrase,
        String bind,
        boolean running,
        List<String> problems,
        List<LocalNetwork> networks,
        UnusedLogs unusedLogs) {
    public String name() {
        return saved.name();
    }

    /** Returns true if this computer has left the event without deleting its copy. */
    public boolean hasOldCopy() {
        return unusedLogs.oldCopy().isPresent();
    }

    /** Returns true if this computer should run its part of the event, but does not. */
    public boolean isStopped() {
        return saved.runsNodes() && !running;
    }

    /** Returns the settings with which the same user reaches this event. */
    public FeedSettings settingsFor(FeedSettings user) {
        EventNetwork network = saved.network();
        return new FeedSettings(name(), network.port(), bind, network.peers(), user.bidder(), user.name(), passphrase);
    }
}
