package org.gavel.desktop.model.check;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.AuctionLog;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.feed.SentBid;
import org.gavel.desktop.model.ClusterModel;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Served;
import org.gavel.desktop.model.faults.FaultJournal;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;

/**
 * One run of "Check this auction". It reads the log again from the auctioneer, and compares it with the answers that
 * the app has received and with the replicas' statuses. It also checks the history, which is all that remains after the
 * end. One thread calls it.
 */
public final class AuctionCheck {
    private static final int FAULTS_MAX = 6;
    /** The report does not wait longer than this for the history. */
    private static final long HISTORY_MS = 8_000;

    private final String auctionId;
    private final FaultJournal faults;
    /** It is 0 if the app knows no auction of this name, or several. */
    private final long group;

    private final boolean ambiguous;
    /** The bids are taken before the log is read, so that a current log has every accepted one. */
    private final List<SentBid> sent;

    private final long startedMs;
    private final AcceptedBids accepted;
    /** Null if no auctioneer responds. */
    private final NodeView auctioneer;

    private final CompletableFuture<AuctionLog> reading;
    private final CompletableFuture<HistoryPage> history;
    private ReplicaAgreement agreement;
    private long deadlineMs;

    public AuctionCheck(ClusterFeed feed, String auctionId, ClusterView view, FaultJournal faults) {
        this.auctionId = auctionId;
        this.faults = faults;
        startedMs = view.nowMs();
        List<Long> groups = NodeView.perAuction(view.nodes()).stream()
                .filter(node -> node.auctionId().equals(auctionId) && isResponding(node))
                .map(node -> Served.by(node.status()).group())
                .filter(number -> number != 0)
                .distinct()
                .toList();
        ambiguous = groups.size() > 1;
        group = groups.size() == 1
                ? groups.get(0)
                : listed(view).map(AuctionInfo::group).orElse(0L);
        sent = feed.sentBids(auctionId).stream()
                .filter(bid -> bid.group() == 0 || group == 0 || bid.group() == group)
                .toList();
        accepted = new AcceptedBids(sent, MoneyFormat.of(view, auctionId));
        auctioneer = responding(view).stream()
                .filter(NodeView::leadsAuction)
                .max(Comparator.comparingLong(node -> node.status().auction().epoch()))
                .orElse(null);
        reading = auctioneer == null ? CompletableFuture.completedFuture(null) : feed.readLog(auctioneer.status());
        history = feed.house().histories().all(HistoryQuery.of(auctionId, ""));
    }

    /** Takes the newest view, and returns the report once the log is read and the replicas have had time to report. */
    public Optional<CheckReport> update(ClusterView view) {
        if (!reading.isDone() || !history.isDone() && view.nowMs() < startedMs + HISTORY_MS) {
            return Optional.empty();
        }
        AuctionLog log = reading.exceptionally(failure -> null).join();
        List<NodeView> responding = responding(view);
        if (agreement == null && !responding.isEmpty()) {
            NodeView furthest = responding.stream()
                    .max(Comparator.comparingLong(
                            node -> node.status().auction().commitIndex()))
                    .orElseThrow();
            agreement = log == null ? new ReplicaAgreement(furthest) : new ReplicaAgreement(log, auctioneer.name());
            deadlineMs = view.nowMs() + ClusterModel.MISSED_BEATS * ClusterModel.heartbeatMs(furthest.status());
        }
        long neededIndex = Math.max(1, log == null ? 0 : Math.min(log.lastIndex(), accepted.lastIndex()));
        if (agreement != null) {
            agreement.absorb(replicas(view));
            if (view.nowMs() < deadlineMs
                    && responding.stream().anyMatch(node -> agreement.agreedUpTo(node) < neededIndex)) {
                return Optional.empty();
            }
        }
        CheckFindings findings = new CheckFindings();
        checkBids(view, log, findings);
        checkHistory(view, log, findings);
        checkReplicas(view, neededIndex, findings);
        noteWait(findings);
        noteFaults(view.nowMs(), findings);
        findings.note("This app cannot check the answers to other bidders, or those from before it was opened.");
        return Optional.of(findings.report(auctionId));
    }

    private void checkBids(ClusterView view, AuctionLog log, CheckFindings findings) {
        long unanswered = sent.stream().filter(bid -> bid.answer() == null).count();
        if (unanswered > 0) {
            findings.unchecked(Plurals.count(unanswered, "bid") + " without an answer.");
        }
        if (accepted.isEmpty()) {
            findings.unchecked("whether accepted bids were kept, because this app has had none since it was opened.");
        } else if (log != null) {
            long epoch = Math.max(
                    auctioneer.status().auction().epoch(),
                    log.at(log.lastIndex()).map(line -> line.entry().epoch()).orElse(0L));
            boolean isCurrent = replicas(view).stream()
                    .allMatch(node -> node.status().auction().epoch() <= epoch);
            accepted.compare(log, auctioneer.name(), isCurrent, findings);
        } else if (!isOver(view) || readHistory().isEmpty()) {
            findings.unchecked("whether the accepted bids are in the log, because " + whyNoLog(view));
            result(view).ifPresent(result -> accepted.compare(result, findings));
        }
    }

    private void checkHistory(ClusterView view, AuctionLog log, CheckFindings findings) {
        Optional<HistoryPage> page = readHistory();
        if (page.isEmpty()) {
            findings.unchecked(
                    "the history, because " + (ambiguous ? "two auctions have this name." : "it could not be read."));
            return;
        }
        HistoryAudit check = new HistoryAudit(page.get(), findings);
        check.checkOrder();
        if (log == null && isOver(view)) {
            check.checkAnswers(sent);
        }
        result(view).ifPresent(check::checkResult);
    }

    private Optional<HistoryPage> readHistory() {
        return Optional.ofNullable(
                ambiguous ? null : history.exceptionally(failure -> null).getNow(null));
    }

    private boolean isOver(ClusterView view) {
        return listed(view).filter(info -> info.status().isOver()).isPresent()
                || readHistory()
                        .filter(page -> page.status() == HistoryPage.Status.OVER)
                        .isPresent();
    }

    private Optional<AuctionInfo> result(ClusterView view) {
        return listed(view).filter(info -> !ambiguous && info.status() == AuctionStatus.FINISHED && !info.isSale());
    }

    private String whyNoLog(ClusterView view) {
        if (ambiguous) {
            return "two auctions have this name.";
        }
        if (isOver(view)) {
            return "the nodes drop the log when an auction ends.";
        }
        return auctioneer == null
                ? "no auctioneer responds."
                : "the log of " + auctioneer.name() + " could not be read: "
                        + reading.handle((log, failure) -> PlainText.line(Failures.message(failure)))
                                .join() + ".";
    }

    private void checkReplicas(ClusterView view, long neededIndex, CheckFindings findings) {
        List<NodeView> responding = responding(view);
        if (responding.isEmpty() && isOver(view)) {
            findings.note("No replicas were compared, because the nodes drop the log when an auction ends.");
            return;
        }
        if (agreement == null) {
            findings.unchecked("whether the replicas agree, because no responding node reports this log.");
            return;
        }
        agreement.judge(responding, neededIndex, findings);
        // The auctioneer knows which replicas have been replaced, and those that this app has never heard.
        Stream<Uid> members = auctioneer == null
                ? replicas(view).stream().map(NodeView::uid)
                : Stream.concat(
                        Stream.of(auctioneer.uid()),
                        Stream.ofNullable(auctioneer
                                        .status()
                                        .details()
                                        .auctionLog()
                                        .holders())
                                .flatMap(List::stream)
                                .map(holder -> Uid.parseHex(holder.uid())));
        List<String> silent = members.filter(
                        uid -> responding.stream().noneMatch(node -> node.uid().equals(uid)))
                .map(view::nameOf)
                .distinct()
                .sorted()
                .toList();
        if (!silent.isEmpty()) {
            findings.unchecked(String.join(", ", silent) + ", from which this app has no current report of the log.");
        }
    }

    private void noteWait(CheckFindings findings) {
        sent.stream()
                .max(Comparator.comparingLong(bid -> bid.waitMs(startedMs)))
                .ifPresent(bid -> {
                    long ms = bid.waitMs(startedMs);
                    findings.note("This app sent " + Plurals.count(sent.size(), "bid") + ". The longest wait was "
                            + (ms < 1_000 ? ms + " ms" : String.format(Locale.ROOT, "%.1f s", ms / 1e3))
                            + (bid.answer() == null ? ", without an answer." : "."));
                });
    }

    private void noteFaults(long nowMs, CheckFindings findings) {
        List<FaultJournal.Seen> seen = faults.during(auctionId);
        int skipped = Math.max(0, seen.size() - FAULTS_MAX);
        findings.note("This app saw " + (seen.isEmpty() ? "no fault" : "faults and failures")
                + " during the auction" + (skipped > 0 ? ". The latest were:" : seen.isEmpty() ? "." : ":")
                + seen.stream()
                        .skip(skipped)
                        .map(fault -> "\n" + Durations.clock(nowMs - fault.atMs()) + " ago · " + fault.text())
                        .collect(Collectors.joining()));
    }

    private Optional<AuctionInfo> listed(ClusterView view) {
        return Stream.ofNullable(view.market().status())
                .flatMap(status -> status.auctions().stream())
                .filter(info -> info.auctionId().equals(auctionId))
                .findFirst();
    }

    private List<NodeView> replicas(ClusterView view) {
        return NodeView.perAuction(view.nodes()).stream()
                .filter(node -> !ambiguous && Served.by(node.status()).equals(new Served(auctionId, group)))
                .filter(node -> node.status().auction() != null
                        && node.status().details() != null
                        && node.status().details().auctionLog() != null)
                .toList();
    }

    private List<NodeView> responding(ClusterView view) {
        return replicas(view).stream().filter(AuctionCheck::isResponding).toList();
    }

    private static boolean isResponding(NodeView node) {
        return node.health().isLiving()
                && node.seenMsAgo() <= ClusterModel.MISSED_BEATS * ClusterModel.heartbeatMs(node.status());
    }
}
