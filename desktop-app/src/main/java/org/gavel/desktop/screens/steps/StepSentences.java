package org.gavel.desktop.screens.steps;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.SentBid;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepReport;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.LogCells;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.client.status.GroupState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.wire.InjectedFault;

/** Says what the last step did, and what the group waits for. */
record StepSentences(PausedInstant instant, Function<String, MoneyFormat> moneyOfAuction) {
    private static final long NS_PER_MS = 1_000_000;
    private static final int NAMES_MAX = 3;

    /** A bid in one replica's log. */
    private record StoredBid(long index, String epoch, long cents) {}

    String headline() {
        StepReport report = instant.report();
        if (report instanceof StepReport.Advanced step) {
            return advanced(step);
        } else if (report instanceof StepReport.Remark remark) {
            return remark.sentence();
        } else if (report instanceof StepReport.Handled handled) {
            String verb =
                    switch (handled.action()) {
                        case DELIVER -> "delivered";
                        case DROP -> "dropped";
                        case HOLD -> "are holding";
                        case RELEASE -> "released";
                        case DUPLICATE -> "duplicated";
                    };
            return "You " + verb + " " + DatagramWords.name(handled.datagram()) + " from "
                    + DatagramWords.route(handled.datagram()) + ".";
        }
        return report instanceof StepReport.Rewinding
                ? "Going back, by replaying the run from its seed…"
                : "The simulation is paused.";
    }

    private String advanced(StepReport.Advanced step) {
        long ms = Math.round((double) step.elapsedNs() / NS_PER_MS);
        String time = ms < 1_000 ? ms + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1e3);
        Map<String, List<String>> deeds = new LinkedHashMap<>();
        BiConsumer<String, String> did = (who, what) ->
                deeds.computeIfAbsent(who, any -> new ArrayList<>()).add(what);
        step.arrived().stream()
                .collect(Collectors.groupingBy(
                        datagram -> DatagramWords.route(datagram) + DatagramWords.messageName(datagram),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .forEach(parts -> {
                    DatagramView first = parts.get(0);
                    did.accept(
                            first.to().name(),
                            arrival(first)
                                    + (parts.size() == 1 ? DatagramWords.name(first) : DatagramWords.messageName(first))
                                    + " from " + first.from().name());
                });
        for (NodeStatus before : step.before()) {
            instant.statuses().stream()
                    .filter(now -> now.uid().equals(before.uid()))
                    .findFirst()
                    .map(now -> logChanges(before, now))
                    .orElse(List.of("crashed"))
                    .forEach(change -> did.accept(before.name(), change));
        }
        step.events().forEach(event -> deed(event).ifPresent(deed -> did.accept(nameOf(event.node()), deed)));
        step.sent().stream()
                .collect(Collectors.groupingBy(
                        datagram -> List.of(datagram.from().name(), DatagramWords.messageName(datagram)),
                        LinkedHashMap::new,
                        Collectors.mapping(datagram -> datagram.to().name(), Collectors.toCollection(TreeSet::new))))
                .forEach((key, receivers) -> did.accept(
                        key.get(0),
                        "sent " + key.get(1) + " to "
                                + (receivers.size() > NAMES_MAX ? receivers.size() + " receivers" : list(receivers))));
        if (deeds.isEmpty()) {
            return "Nothing but routine happened for " + time + ".";
        }
        // Timers of many nodes can expire in one instant, and the card has room for two of them.
        return (ms > 1 ? "After " + time + ", " : "")
                + deeds.entrySet().stream()
                        .limit(2)
                        .map(each -> each.getKey() + " " + list(each.getValue()) + ".")
                        .collect(Collectors.joining(" "))
                + (deeds.size() > 2 ? " " + (deeds.size() - 2) + " more acted too." : "");
    }

    /** A node's injected fault acts after the datagram has left the network. */
    private String arrival(DatagramView datagram) {
        List<InjectedFault.Kind> faults = instant.statuses().stream()
                .filter(status -> status.uid().equals(datagram.to().node().toString()))
                .flatMap(status -> status.faultsAfter(0).stream())
                .map(InjectedFault::kind)
                .toList();
        if (datagram.doomed()) {
            return "could not receive ";
        }
        if (faults.contains(InjectedFault.Kind.PAUSE)) {
            return "is frozen, and has yet to read ";
        }
        return faults.contains(InjectedFault.Kind.LOSE)
                        || faults.contains(InjectedFault.Kind.LOSE_TO_CLIENTS)
                        || faults.contains(InjectedFault.Kind.DELAY)
                ? "may have received "
                : "received ";
    }

    private Optional<String> deed(TraceEvent event) {
        return Optional.ofNullable(
                switch (event.type()) {
                    case SUSPECTED -> "suspected " + nameOf(event.subject());
                    case DEAD -> "declared " + nameOf(event.subject()) + " dead";
                    case STARTED -> "started an election";
                    case TOKEN_SWALLOWED -> "discarded the token";
                    case SKIPPED -> "skipped a silent successor";
                    case NOMINATED -> "won the election";
                    case SERVING -> event.group() == Links.RING_GROUP ? "became the manager" : "became the auctioneer";
                    case FENCED -> "learned that its epoch is over";
                    case JOINED -> "joined the ring";
                    case LEFT -> "left its auction";
                    case FAULT_ENDED -> "recovered from its fault";
                    default -> null;
                });
    }

    private String nameOf(Uid uid) {
        return instant.names().getOrDefault(uid, uid.shortForm());
    }

    private List<String> logChanges(NodeStatus before, NodeStatus now) {
        if (before.auction() == null
                || now.auction() == null
                || !before.auctionId().equals(now.auctionId())) {
            return List.of();
        }
        List<StoredBid> old = bids(before.auction());
        List<StoredBid> present = bids(now.auction());
        long committed = before.auction().commitIndex();
        NodeStatus.LogStatus log = now.auction();
        List<String> changes = new ArrayList<>();
        phrase(
                        now,
                        old.stream()
                                .filter(bid -> bid.index()
                                                > log.lastIndex() - log.tail().size()
                                        && !hasEntry(log, bid)))
                .ifPresent(bids -> changes.add("overwrote " + bids));
        phrase(now, present.stream().filter(bid -> !old.contains(bid)))
                .ifPresent(bids -> changes.add("stored " + bids));
        phrase(now, present.stream().filter(bid -> bid.index() > committed && bid.index() <= log.commitIndex()))
                .ifPresent(bids -> changes.add("committed " + bids));
        return changes;
    }

    private Optional<String> phrase(NodeStatus node, Stream<StoredBid> which) {
        List<StoredBid> bids = which.toList();
        return bids.stream()
                .findFirst()
                .map(first -> bids.size() > 1
                        ? bids.size() + " bids"
                        : "the bid of " + moneyOfAuction.apply(node.auctionId()).format(first.cents()));
    }

    private static List<LogCell> cells(NodeStatus.LogStatus log) {
        return new LogCells(List.of(log)).of(log, false);
    }

    /** A rejected bid stays in the log, although it is no longer summarised as a bid. */
    private static boolean hasEntry(NodeStatus.LogStatus log, StoredBid bid) {
        return cells(log).stream()
                .anyMatch(cell -> cell.index() == bid.index() && cell.epoch().equals(bid.epoch()));
    }

    private static List<StoredBid> bids(NodeStatus.LogStatus log) {
        return cells(log).stream()
                .filter(cell -> cell.summary() != null && cell.summary().cents() != null)
                .map(cell ->
                        new StoredBid(cell.index(), cell.epoch(), cell.summary().cents()))
                .toList();
    }

    private static String list(Collection<String> items) {
        List<String> parts = items.stream().distinct().toList();
        int last = parts.size() - 1;
        return last == 0 ? parts.get(0) : String.join(", ", parts.subList(0, last)) + " and " + parts.get(last);
    }

    /** Says what this group waits for, and how the user's last bid in it stands. */
    String waiting(GroupAccount group, List<SentBid> ownBids, boolean anyInFlight) {
        String own = ownBids.stream()
                .reduce((first, second) -> second)
                .map(bid -> bid.answer() == null
                        ? " Your bid has no answer yet."
                        : bid.isAccepted() ? " Your last bid was accepted." : " Your last bid was rejected.")
                .orElse("");
        boolean led = instant.statuses().stream()
                .flatMap(status -> status.perAuction().stream())
                .anyMatch(status -> group.isOfRing()
                        ? status.role() == Duty.INM
                        : status.role() == Duty.ACTIVE && status.auctionId().equals(group.auctionId()));
        String state =
                switch (led || !group.isCounted() || group.state() == GroupState.PAUSED
                        ? group.state()
                        : GroupState.ELECTING) {
                    case ELECTING -> "The group waits for a new leader, whom " + voters(group) + " must accept.";
                    case PAUSED -> "The group waits until it has " + voters(group) + " again.";
                    case SERVING, UNKNOWN ->
                        uncommitted(group)
                                .orElse(
                                        anyInFlight
                                                ? "Press Step, or choose what becomes of a datagram."
                                                : "Press Step, place a bid or cause a fault.");
                };
        return state + own;
    }

    private static String voters(GroupAccount group) {
        return Plurals.count(group.needed(), "voter");
    }

    private Optional<String> uncommitted(GroupAccount group) {
        return instant.statuses().stream()
                .filter(status -> status.uid().equals(group.leader().toString()))
                .flatMap(status -> status.perAuction().stream())
                .filter(status -> group.isOfRing() || status.auctionId().equals(group.auctionId()))
                .findFirst()
                .flatMap(leader -> uncommitted(group, leader));
    }

    private static Optional<String> uncommitted(GroupAccount group, NodeStatus leader) {
        NodeStatus.LogStatus log = group.isOfRing() ? leader.ringLog() : leader.auction();
        NodeStatus.LogReport report =
                group.isOfRing() ? leader.details().ringLog() : leader.details().auctionLog();
        if (log == null || report == null || log.lastIndex() == log.commitIndex()) {
            return Optional.empty();
        }
        Set<String> stored = report.holders().stream()
                .filter(holder -> holder.acceptor() && holder.heldIndex() >= log.lastIndex())
                .map(NodeStatus.Holder::uid)
                .collect(Collectors.toCollection(HashSet::new));
        group.member(group.leader())
                .filter(self -> self.isVoter() && log.tail().stream().noneMatch(entry -> entry.endsWith("?")))
                .ifPresent(self -> stored.add(leader.uid()));
        return Optional.of(leader.name() + " needs " + voters(group) + " to acknowledge entry " + log.lastIndex()
                + ", and has " + (stored.isEmpty() ? "none" : stored.size()) + " so far.");
    }
}
