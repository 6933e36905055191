package org.gavel.desktop.model.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.ClusterView;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.event.EventHealth;
import org.gavel.node.client.event.EventProblem;
import org.gavel.node.client.event.Protection;
import org.gavel.node.event.EventSentences;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.Pseudonyms;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebDirectory;

/** Follows one event: its files on this computer, and its answers. It is confined to one thread and never blocks. */
public final class EventWatcher {
    static final long CHECK_MS = 2_000;
    /** A computer that has just started looks like one behind a firewall, so a finding must last this many checks. */
    static final int LASTING_CHECKS = 4;

    /** A computer that merely restarts is back sooner than this. */
    static final long AWAY_MS = 120_000;

    private static final String REMOVED =
            "This computer was removed from the event while it was off. Leave it on: it leaves again within a minute, and then shows whether its old copy has anything that the event lacks.";

    private final EventAccess access;
    private final Executor worker;
    private final Executor ui;
    private final ComparisonWatcher comparison;
    private KnownEvent local;
    private String title;
    private String unreadable = "";
    private EventProfile profile = EventProfile.NONE;
    private Optional<EventHealth> health = Optional.empty();
    /** For how many checks in a row each finding has been made. */
    private Map<EventProblem, Integer> findings = Map.of();

    private final Map<Uid, Long> awaySinceMs = new HashMap<>();
    private long checkedMs = -CHECK_MS;
    private boolean reading;
    private boolean forgotten;
    private boolean namesSeen;
    private boolean namesErased;
    private boolean isStale;
    /** Identifies the question whose answer is awaited, or is null. The answer to any other is out of date. */
    private CompletableFuture<EventHealth> question;

    private AuctionHouse asked;

    /** @param worker runs the tasks that block, each on a thread of its own */
    public EventWatcher(KnownEvent event, EventAccess access, Executor worker, Executor ui) {
        local = event;
        title = event.saved().title();
        this.access = access;
        this.worker = worker;
        this.ui = ui;
        comparison = new ComparisonWatcher(access, worker, ui);
    }

    public EventStatus status() {
        List<String> problems = new ArrayList<>(local.problems());
        local.unusedLogs().oldCopy().ifPresent(problems::remove); // The Overview has a panel for it.
        if (profile.computer(local.saved().computer())
                .filter(own -> own.departure() == Departure.KEEP_COPIES)
                .isPresent()) {
            problems.add(REMOVED);
        }
        if (!unreadable.isEmpty()) {
            problems.add(unreadable);
        }
        findings.forEach((finding, checks) -> {
            if (checks >= LASTING_CHECKS) {
                problems.add(EventSentences.of(finding));
            }
        });
        Set<Uid> away = new HashSet<>(awaySinceMs.keySet());
        // A paused event offers its next step instead.
        boolean isPaused =
                health.filter(known -> known.protection().isBiddingPaused()).isPresent();
        away.removeIf(computer -> isPaused || checkedMs - awaySinceMs.get(computer) < AWAY_MS);
        return new EventStatus(local, title, profile, health, List.copyOf(problems), away, comparison.state());
    }

    /** Starts the checks that are due. */
    public void update(AuctionHouse house, ClusterView view, WebDirectory directory) {
        profile = directory.event().isEvent() ? directory.event() : profile;
        // The feed hears only the nodes of a ring. Others still answer a census, so the questions continue.
        if (view.isStale() && !isStale && status().nextStep().isEmpty()) {
            question = null;
            accept(unreachable());
        }
        isStale = view.isStale();
        // The distance is used because the feed's clock is the wall clock, which can be set back.
        if (Math.abs(view.nowMs() - checkedMs) >= CHECK_MS) {
            checkedMs = view.nowMs();
            if (!reading) {
                read();
            }
            if (question == null || asked != house) {
                ask(house);
            }
            comparison.update(local, checkedMs);
        }
    }

    /** Returns true once this computer has deleted the event, so that its passphrase must no longer be used. */
    public boolean isForgotten() {
        return forgotten;
    }

    /** Returns true, once, after names that the window may still show have been erased. */
    public boolean takeErasure() {
        boolean due = namesErased;
        namesErased = false;
        return due;
    }

    private void read() {
        reading = true;
        String name = local.name();
        CompletableFuture.supplyAsync(() -> access.isRemembered(name) ? access.find(name) : null, worker)
                .whenCompleteAsync(
                        (read, failure) -> {
                            reading = false;
                            forgotten = failure == null && read == null;
                            local = read == null ? local : read;
                            unreadable = failure == null ? "" : Failures.message(failure);
                        },
                        ui);
    }

    private void ask(AuctionHouse house) {
        asked = house;
        CompletableFuture<EventHealth> answer =
                access.health(house, local.saved().computer());
        question = answer;
        answer.whenCompleteAsync(
                (read, failure) -> {
                    if (question == answer) {
                        question = null;
                        accept(failure == null ? read : unreachable());
                    }
                },
                ui);
        if (!isStale) {
            house.ledger().thenAcceptAsync(this::onLedger, ui);
        }
    }

    private void onLedger(Ledger ledger) {
        title = ledger.title().isEmpty() ? title : ledger.title();
        if (namesSeen && Pseudonyms.haveReplacedAllNames(ledger)) {
            namesSeen = false;
            namesErased = true;
        } else if (!namesSeen) {
            namesSeen = Pseudonyms.anyRealName(ledger);
        }
    }

    private EventHealth unreachable() {
        return EventHealth.unreachable(profile, local.saved().computer());
    }

    private static boolean isInterrupted(EventHealth health) {
        return health.protection().isBiddingPaused()
                || health.computers().stream().anyMatch(row -> row.own() && !row.connected());
    }

    private void accept(EventHealth read) {
        // A node sets logs aside, and an event loses entries, only during such an interruption.
        if (health.filter(EventWatcher::isInterrupted).isPresent() && !isInterrupted(read)) {
            comparison.invalidate();
        }
        health = Optional.of(read);
        Map<EventProblem, Integer> counted = new LinkedHashMap<>();
        read.problems().forEach(finding -> counted.put(finding, findings.getOrDefault(finding, 0) + 1));
        findings = counted;
        // If this computer is the one that is cut off, removing the others would split the event.
        List<Uid> away = read.computers().stream()
                .filter(row -> row.state().needsHelp()
                        && !row.own()
                        && read.protection().kind() != Protection.Kind.CUT_OFF)
                .map(row -> row.computer().id())
                .toList();
        awaySinceMs.keySet().retainAll(away);
        away.forEach(computer -> awaySinceMs.putIfAbsent(computer, checkedMs));
    }
}
