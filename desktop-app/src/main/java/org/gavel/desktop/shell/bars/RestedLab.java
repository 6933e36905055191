package org.gavel.desktop.shell.bars;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.FeedMode;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.banner.Banner;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.desktop.ui.EarlyEnd;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.text.PlainText;

/**
 * Notices that a lab has resumed the auctions of an earlier class, which keep its nodes busy, and offers to end them.
 */
final class RestedLab {
    static final String END_ID = "end-rested-auctions";
    static final String QUESTION = "end-rested-question";

    private static final long RETRY_MS = 5_000;
    private static final DateTimeFormatter SINCE = DateTimeFormatter.ofPattern("EEEE, d MMMM, HH:mm", Locale.ENGLISH);

    /** One request for an auction's history, at a time of the feed's clock. */
    private record Inquiry(long atMs, CompletableFuture<HistoryPage> answer) {
        /** Only the auctioneer knows whether the auction has rested. */
        Optional<HistoryPage> ofAuctioneer() {
            return answer.isDone() && !answer.isCompletedExceptionally()
                    ? Optional.of(answer.join()).filter(page -> page.status() == HistoryPage.Status.RUNNING)
                    : Optional.empty();
        }

        boolean isDueAgain(long nowMs) {
            return answer.isDone() && ofAuctioneer().isEmpty() && nowMs - atMs >= RETRY_MS;
        }
    }

    private final Desk desk;
    /** This has an entry for each running auction, by its group. */
    private final Map<Long, Inquiry> inquiries = new HashMap<>();

    private ClusterFeed feed;
    private List<AuctionInfo> resumed = List.of();

    RestedLab(Desk desk) {
        this.desk = desk;
    }

    /** Asks about the auctions that are new to the app, and returns the banner if any has rested. */
    Optional<Banner> banner() {
        ClusterView view = desk.view().get();
        // A lab may be stopped and started again while the app stays open.
        if (feed != desk.feed() || view.isStale()) {
            feed = desk.feed();
            inquiries.clear();
        }
        List<AuctionInfo> running = runningInLab(view);
        inquiries.keySet().retainAll(running.stream().map(AuctionInfo::group).toList());
        for (AuctionInfo auction : running) {
            Inquiry last = inquiries.get(auction.group());
            if (last == null || last.isDueAgain(view.nowMs())) {
                HistoryQuery newest = HistoryQuery.of(auction.auctionId(), "").limitedTo(1);
                inquiries.put(
                        auction.group(),
                        new Inquiry(view.nowMs(), desk.house().histories().page(newest)));
            }
        }
        resumed =
                running.stream().filter(auction -> sinceMs(auction).isPresent()).toList();
        return resumed.stream()
                .map(auction -> sinceMs(auction).getAsLong())
                .max(Long::compare)
                .map(ms -> Banner.of(Banner.Kind.RESTED, sentence(ms)));
    }

    /** A sale of many lots may be meant to last for days, so only single auctions count. */
    private List<AuctionInfo> runningInLab(ClusterView view) {
        boolean isLab = view.nodes().stream()
                .map(node -> node.status().details())
                .allMatch(details -> details != null && details.allowFaults());
        if (feed.mode() != FeedMode.LIVE
                || !isLab
                || view.isStale()
                || view.market().status() == null) {
            return List.of();
        }
        return view.market().status().auctions().stream()
                .filter(auction -> !auction.isSale() && auction.status() == AuctionStatus.RUNNING)
                .toList();
    }

    private OptionalLong sinceMs(AuctionInfo auction) {
        return inquiries
                .get(auction.group())
                .ofAuctioneer()
                .map(HistoryPage::restedSinceMs)
                .orElse(OptionalLong.empty());
    }

    private String sentence(long sinceMs) {
        return "This lab has rested since "
                + SINCE.format(
                        Instant.ofEpochMilli(sinceMs).atZone(desk.clock().now().getZone())) + ". "
                + (resumed.size() == 1
                        ? "An auction from then is running again, and keeps its nodes busy."
                        : resumed.size() + " auctions from then are running again, and keep their nodes busy.");
    }

    boolean canEnd() {
        return !desk.readOnly();
    }

    /** Returns the text of the button that ends the auctions. */
    String verb() {
        return resumed.size() == 1 ? "End the auction" : "End the auctions";
    }

    void askToEnd() {
        List<AuctionInfo> named = resumed;
        String titles = named.stream().map(RestedLab::title).collect(Collectors.joining(", "));
        Dialogs.Question question = new Dialogs.Question(
                QUESTION,
                verb() + " of " + titles + "?",
                "The highest bid wins if it meets the reserve, and the nodes become idle. An item that a bidder sells"
                        + " can be ended only by that bidder.",
                verb(),
                "Cancel");
        Dialogs.confirm(desk, question, () -> desk.feeds()
                .withName(() -> named.forEach(auction -> EarlyEnd.request(desk, auction.auctionId(), title(auction)))));
    }

    private static String title(AuctionInfo auction) {
        return PlainText.line(auction.title() == null ? auction.auctionId() : auction.title());
    }
}
