package org.gavel.desktop.screens.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.model.log.LogCell;
import org.gavel.desktop.model.log.ReportedLog;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.monitor.LogLine;
import org.gavel.protocol.monitor.LogPage;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.text.PlainText;

/** The replicas' logs side by side. It begins with what their statuses say, and reads the pages that are looked at. */
final class WholeLog {
    /** No replica keeps more entries than this outside its snapshots. */
    private static final long ROWS_MAX = 1_000_000;

    /** One replica's log, as far as it is known. */
    static final class Copy {
        private final NodeView node;
        private final long firstIndex;
        private final long lastIndex;
        private final Map<Long, LogCell> cells = new HashMap<>();
        private final Map<Long, List<String>> changes = new HashMap<>();
        /** What stands in for the unknown entries of each page that has been asked for. */
        private final Map<Long, String> pages = new HashMap<>();

        /** Each request opens a socket, so a replica gets one at a time. */
        private CompletableFuture<LogPage> lastRead = CompletableFuture.completedFuture(null);

        private Copy(NodeView node, NodeStatus.LogStatus log, Optional<NodeStatus.LogReport> details) {
            this.node = node;
            firstIndex = details.map(NodeStatus.LogReport::firstIndex).orElse(1L);
            lastIndex = log.lastIndex();
            cells.putAll(ReportedLog.of(log).cells());
        }

        private void add(LogLine line, long commitIndex) {
            cells.put(line.index(), ReportedLog.cell(line, commitIndex));
            changes.put(line.index(), Objects.requireNonNullElse(line.changes(), List.of()));
        }

        String name() {
            return node.name();
        }
    }

    private final GroupAccount group;
    private final ClusterView view;
    private final MoneyFormat money;
    private final List<Copy> copies;

    /** Takes the replicas that have a row in the panel. */
    WholeLog(GroupAccount group, ClusterView view, MoneyFormat money) {
        this.group = group;
        this.view = view;
        this.money = money;
        VotesModel panel = VotesModel.of(group, view, money);
        copies = Stream.concat(panel.rows().stream(), panel.deposed().stream())
                .flatMap(row -> view.node(row.uid()).flatMap(this::copy).stream())
                .toList();
    }

    private Optional<Copy> copy(NodeView node) {
        NodeStatus status = node.statusIn(group.auctionId());
        boolean ofRing = group.isOfRing();
        return Optional.ofNullable(ofRing ? status.ringLog() : status.auction())
                .filter(log -> ofRing || status.auctionId().equals(group.auctionId()))
                .map(log -> new Copy(
                        node,
                        log,
                        Optional.ofNullable(status.details())
                                .map(details -> ofRing ? details.ringLog() : details.auctionLog())));
    }

    String title() {
        return group.isOfRing() ? "The ring's whole log" : "The whole log of " + group.auctionId();
    }

    List<Copy> copies() {
        return copies;
    }

    /** Returns every index that a replica has, newest first. */
    List<Long> indexes() {
        long first = Math.max(
                1, copies.stream().mapToLong(copy -> copy.firstIndex).min().orElse(1));
        long last = copies.stream().mapToLong(copy -> copy.lastIndex).max().orElse(0);
        return LongStream.iterate(last, index -> index >= first, index -> index - 1)
                .limit(ROWS_MAX)
                .boxed()
                .toList();
    }

    /** Asks each replica once for the page with this entry. */
    void read(long index, ClusterFeed feed, Executor ui, Runnable onAnswer) {
        long from = pageOf(index);
        LogPage.Query query = new LogPage.Query(group.isOfRing() ? Links.RING_GROUP : group.group(), from);
        for (Copy copy : copies) {
            if (copy.pages.putIfAbsent(from, "reading") == null) {
                copy.lastRead = copy.lastRead
                        .exceptionally(failure -> null)
                        .thenCompose(done -> feed.readPage(copy.node.status(), query))
                        .whenCompleteAsync(
                                (page, failure) -> {
                                    copy.pages.put(from, "not reported");
                                    if (page != null) {
                                        page.lines().forEach(line -> copy.add(line, page.commitIndex()));
                                    }
                                    onAnswer.run();
                                },
                                ui);
            }
        }
    }

    private static long pageOf(long index) {
        return index - index % LogPage.ENTRIES;
    }

    /** Returns the entry, or an absent cell whose text says why it is not known. */
    EntryCell cell(Copy copy, long index) {
        LogCell cell = copy.cells.get(index);
        if (cell == null) {
            return EntryCell.absent(index)
                    .withText(
                            index > copy.lastIndex
                                    ? ""
                                    : index < copy.firstIndex
                                            ? "in a snapshot"
                                            : copy.pages.getOrDefault(pageOf(index), ""));
        }
        return EntryCell.of(cell, view.responds(copy.node), money, view);
    }

    /** Returns the epoch of the entry in the first replica that has it, which is the leader if there is one. */
    String epoch(long index) {
        return leading(index).map(copy -> copy.cells.get(index).epoch()).orElse("");
    }

    /** Describes that replica's entry, in at most the two lines that a row has room for. */
    String meaning(long index) {
        return leading(index)
                .map(copy -> copy.changes.getOrDefault(index, List.of()).isEmpty()
                        ? ClusterPhrases.capitalised(
                                EntryCell.words(copy.cells.get(index).summary(), money, view)
                                        .full())
                        : inTwoLines(copy.changes.get(index)))
                .orElse("");
    }

    private static String inTwoLines(List<String> changes) {
        int half = (changes.size() + 1) / 2;
        return Stream.of(changes.subList(0, half), changes.subList(half, changes.size()))
                .map(line -> PlainText.line(String.join("; ", line)))
                .collect(Collectors.joining("\n"))
                .strip();
    }

    private Optional<Copy> leading(long index) {
        return copies.stream().filter(copy -> copy.cells.containsKey(index)).findFirst();
    }
}
