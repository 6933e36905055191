package org.gavel.desktop.model.election;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.protocol.explain.ElectionAccount;
import org.gavel.protocol.explain.ElectionAccounts;
import org.gavel.protocol.explain.NodeNameIndex;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;

/** The elections that the app has observed. Each has a summary that never changes once it is written. */
public final class ElectionHistory implements ElectionSource {
    /** The number of elections that are kept. The oldest are dropped first. */
    static final int ELECTIONS_MAX = 500;
    /** The interval between scans. Each scan reads thousands of events, and a short delay is not noticeable. */
    private static final long SCAN_INTERVAL_MS = 200;
    /**
     * The time to wait for all nodes to send their past events, because a summary of only some of them would be
     * incomplete.
     */
    public static final long RECALL_MS = 1_500;
    /** The time to wait for a new auction's name, which arrives with its nodes' next statuses. */
    private static final long NAME_TIMEOUT_MS = 3_000;

    private final ElectionAccounts accounts = new ElectionAccounts();
    private final NodeNameIndex names = new NodeNameIndex();
    private final Set<Long> named = new HashSet<>();
    private final List<TraceEvent> recalled = new ArrayList<>();
    private final List<ElectionAccount> waiting = new ArrayList<>();
    private List<Election> elections = List.of();
    private long nextScanMs = Long.MIN_VALUE;

    @Override
    public void learnNames(Collection<NodeReport> reports, Market market) {
        for (NodeReport report : reports) {
            NodeStatus status = report.status();
            names.learn(status);
            status.perAuction().stream()
                    .filter(one -> NodeReport.auctionGroup(one) != 0)
                    .forEach(one -> learn(NodeReport.auctionGroup(one), one.auctionId()));
        }
        if (market.list() != null) {
            market.list().auctions().forEach(auction -> learn(auction.group(), auction.auctionId()));
        }
    }

    private void learn(long group, String auctionId) {
        names.learnAuction(group, auctionId);
        named.add(group);
    }

    @Override
    public void add(TraceEvent event) {
        names.learn(event);
        accounts.add(event);
    }

    @Override
    public void addPastEvents(List<TraceEvent> earlier, long nowMs) {
        if (!earlier.isEmpty()) {
            recalled.addAll(earlier);
            nextScanMs = nowMs + RECALL_MS;
        }
    }

    @Override
    public List<Election> until(long nowMs) {
        if (nowMs < nextScanMs) {
            return elections;
        }
        nextScanMs = nowMs + SCAN_INTERVAL_MS;
        readRecalled();
        waiting.addAll(accounts.take(nowMs));
        List<Election> all = new ArrayList<>(elections);
        if (waiting.removeIf(account ->
                (account.isOfRing() || named.contains(account.group()) || nowMs - account.atMs() > NAME_TIMEOUT_MS)
                        && all.add(summarise(account)))) {
            all.sort((a, b) -> Long.compare(a.atMs(), b.atMs()));
            elections = List.copyOf(all.subList(Math.max(0, all.size() - ELECTIONS_MAX), all.size()));
        }
        return elections;
    }

    private Election summarise(ElectionAccount account) {
        ElectionEvidence evidence =
                new ElectionEvidence(account.group(), account.former(), account.leader(), accounts.events(account));
        Map<Uid, String> parties = Stream.of(
                        Stream.of(account.leader(), account.former()),
                        account.lcr().ring().keySet().stream(),
                        account.candidates().stream(),
                        account.lcr().all().stream().flatMap(message -> Stream.of(message.from(), message.to())))
                .flatMap(nodes -> nodes)
                .filter(node -> !node.isNobody())
                .distinct()
                .collect(Collectors.toUnmodifiableMap(node -> node, node -> PlainText.line(names.node(node))));
        return new Election(
                account,
                PlainText.line(account.sentence(names)),
                new ScriptWriter(evidence, Optional.of(account), names).steps(),
                evidence.events(),
                parties);
    }

    private void readRecalled() {
        recalled.forEach(names::learn);
        accounts.addAll(recalled, waiting::add);
        recalled.clear();
    }

    @Override
    public void clear() {
        recalled.clear();
        accounts.clear();
        waiting.clear();
        elections = List.of();
        nextScanMs = Long.MIN_VALUE;
    }
}
