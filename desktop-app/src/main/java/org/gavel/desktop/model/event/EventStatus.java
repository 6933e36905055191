package org.gavel.desktop.model.event;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.Market;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventSentences;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;

/**
 * How the open event is doing.
 *
 * @param profile the profile as it was last read
 * @param health nothing until the event has answered for the first time, or has failed to
 * @param problems a message with its remedy for each problem that the protection does not describe
 * @param away the computers that have stayed away for so long that their removal is offered
 * @param comparison what only this computer has
 */
public record EventStatus(
        KnownEvent local,
        String title,
        EventProfile profile,
        Optional<EventHealth> health,
        List<String> problems,
        Set<Uid> away,
        ComparisonState comparison) {
    private static final Protection CONNECTING = Protection.of(Protection.Kind.CONNECTING);
    private static final Protection STOPPED = Protection.of(Protection.Kind.STOPPED);
    private static final String PARTLY_RUNNING =
            "A part of Gavel is not running at the moment. Check the Overview, and try again.";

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

    /** Returns what would improve matters, or an empty string. */
    public String advice() {
        return currentHealth().map(EventSentences::advice).orElseGet(() -> EventSentences.advice(protection()));
    }

    /** Returns the label of the button that ends a pause, or an empty string if there is no such step. */
    public String nextStep() {
        return currentHealth().map(EventSentences::button).orElse("");
    }

    /** The last answer does not count once the event has been stopped here. */
    private Optional<EventHealth> currentHealth() {
        return health.filter(known -> known.protection().equals(protection()));
    }

    /** Returns what stands in for the event's data while {@link #isLoading} is true. */
    public String placeholder() {
        return nextStep().isEmpty() ? "Loading…" : "The event is paused";
    }

    /**
     * Returns true until the event has answered with its data. A resuming node may answer before it has applied its
     * log.
     */
    public boolean isLoading(Market market) {
        return market.status() == null
                || market.doubt().isPresent() && market.status().auctions().isEmpty() && !profile.isEvent();
    }

    /** Returns the event's computers that are not connected. */
    public List<Computer> computersOff() {
        return health.stream()
                .flatMap(known -> known.computers().stream())
                .filter(row -> !row.connected())
                .map(EventHealth.Row::computer)
                .toList();
    }

    /** Returns the state of any sale that was running at the last contact. */
    public BiddingState bidding() {
        return switch (protection().kind()) {
            case CUT_OFF, SILENT -> BiddingState.UNKNOWN;
            case STOPPED -> profile.computers().size() > 1 ? BiddingState.UNKNOWN : BiddingState.PAUSED;
            default -> isPaused() ? BiddingState.PAUSED : BiddingState.OPEN;
        };
    }

    /** Says in one sentence which failures the event survives. */
    public String headline() {
        return currentHealth().map(EventSentences::of).orElseGet(() -> EventSentences.of(protection()));
    }

    /** Returns true if nobody can bid on this computer. */
    public boolean isPaused() {
        return protection().isBiddingPaused();
    }

    /** Returns what every screen must say while something is wrong. */
    public Optional<String> alarm() {
        if (local.isStopped()) {
            return Optional.of(EventSentences.withAdvice(STOPPED));
        }
        String pointer = nextStep().isEmpty() ? "" : " See the Overview.";
        return switch (protection().level()) {
            case PAUSED, DEGRADED -> Optional.of(headline() + ". " + advice() + pointer);
            case PROTECTED, UNPROTECTED -> Optional.empty();
        };
    }

    /** Describes a failure of the cluster in an organiser's words, if the event's state explains it. */
    public Optional<String> explain(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof RefusedException refusal) {
            return refusal.code() == RefusalCode.NO_IDLE_NODES ? Optional.of(PARTLY_RUNNING) : Optional.empty();
        }
        return cause instanceof ClientException && protection().level() == Protection.Level.PAUSED
                ? alarm()
                : Optional.empty();
    }
}
