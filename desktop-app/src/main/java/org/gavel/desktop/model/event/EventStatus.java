package org.gavel.desktop.model.event;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.gavel.node.event.EventHealth;
import org.gavel.node.event.Protection;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * How the open event is doing.
 *
 * @param profile the profile as it was last read
 * @param health nothing until the event has answered for the first time, or has failed to
 * @param problems a message with its remedy for each problem that the protection does not describe
 */
public record EventStatus(
        KnownEvent local, String title, EventProfile profile, Optional<EventHealth> health, List<String> problems) {
    private static final Protection CONNECTING =
            new Protection(Protection.Level.UNPROTECTED, "Connecting to the event…", "");
    private static final Protection STOPPED = new Protection(
            Protection.Level.PAUSED,
            "The event is not running on this computer",
            "Resume it on the Overview. Nothing has been lost.");
    private static final Pattern TECHNICAL =
            Pattern.compile("\\b(nodes?|clusters?|quorum|ring|manager|INM|replicas?|electing|read-only)\\b");

    /** Returns the currency of new sales. */
    public String currency() {
        return profile.isEvent()
                ? profile.get(EventField.CURRENCY)
                : local.saved().currency();
    }

    /** Returns which failures the event survives. If it does not answer because it is stopped here, it says that. */
    public Protection protection() {
        boolean answers =
                health.stream().flatMap(known -> known.computers().stream()).anyMatch(EventHealth.Row::connected);
        return local.isStopped() && !answers
                ? STOPPED
                : health.map(EventHealth::protection).orElse(CONNECTING);
    }

    public boolean isPaused() {
        return protection().level() == Protection.Level.PAUSED;
    }

    /** Returns what every screen must say while something is wrong. */
    public Optional<String> alarm() {
        Protection protection = local.isStopped() ? STOPPED : protection();
        return switch (protection.level()) {
            case PAUSED, DEGRADED -> Optional.of(protection.sentence() + ". " + protection.advice());
            case PROTECTED, UNPROTECTED -> Optional.empty();
        };
    }

    /** Rewords a message of the cluster if it speaks of nodes and quorums, and the event's state explains it. */
    public String explain(String message) {
        if (message.contains("idle nodes")) {
            return "The connected computers have no room for another sale. Connect another computer, or end a sale first.";
        }
        return isPaused() && TECHNICAL.matcher(message).find() ? alarm().orElse(message) : message;
    }
}
