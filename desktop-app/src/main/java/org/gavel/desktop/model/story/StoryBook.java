package org.gavel.desktop.model.story;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.Tick;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.trace.TraceEvent;

/** Collects the stories of one feed. It must see every tick. */
public final class StoryBook {
    /** The Activity list has fewer lines than this. Bids are counted apart, so that they push no other story out. */
    static final int STORIES_MAX = 30;

    /** The stories whose events are still arriving are told again at this interval. */
    private static final long RETELL_MS = 250;

    private static final int AUCTIONS_MAX = 200;
    private static final BidTeller BIDS = new BidTeller();
    private static final List<Teller> TELLERS = List.of(
            BIDS, new JoinTeller(), new StartTeller(), new FollowerTeller(), new BidderTeller(), new EndTeller());

    /** An anchor, and its story once that can be told. */
    private static final class Page {
        private final Teller teller;
        private final TraceEvent anchor;
        private Story story;
        private boolean isOpen = true;

        Page(Teller teller, TraceEvent anchor) {
            this.teller = teller;
            this.anchor = anchor;
        }
    }

    private final RecentEvents evidence = new RecentEvents();
    private final RecentViews views = new RecentViews();
    private final Map<Long, Draft.AuctionName> auctions = BoundedCollections.map(AUCTIONS_MAX);
    private final Deque<Page> bids = new ArrayDeque<>();
    private final Deque<Page> others = new ArrayDeque<>();
    private List<Story> stories = List.of();
    private long toldMs = Long.MIN_VALUE / 2;

    public void absorb(Tick tick) {
        if (tick.reset()) {
            clear();
        }
        views.add(tick.view());
        // A new node's events from before the app heard it make no story, but belong to the one of its joining.
        tick.remembered().forEach(evidence::add);
        for (TraceEvent event : tick.events()) {
            evidence.add(event);
            TELLERS.stream().filter(teller -> teller.isAnchor(event)).forEach(teller -> open(teller, event));
        }
        long nowMs = tick.view().nowMs();
        if (nowMs - toldMs >= RETELL_MS) {
            toldMs = nowMs;
            retell(nowMs);
        }
    }

    private void open(Teller teller, TraceEvent anchor) {
        Deque<Page> pages = teller == BIDS ? bids : others;
        pages.add(new Page(teller, anchor));
        if (pages.size() > STORIES_MAX) {
            pages.remove();
        }
    }

    private void retell(long nowMs) {
        List<Page> open = pages().filter(page -> page.isOpen).toList();
        if (open.isEmpty()) {
            return;
        }
        learnAuctions(views.latest());
        for (Page page : open) {
            page.isOpen = nowMs - page.anchor.atMs() < page.teller.openMs();
            Draft.AuctionName auction = auctions.getOrDefault(page.anchor.group(), Draft.AuctionName.UNKNOWN);
            page.story = page.teller
                    .tell(new Draft(page.anchor, evidence, views, auction))
                    .orElse(page.story);
        }
        stories = pages().map(page -> page.story)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(Story::atMs))
                .toList();
    }

    /** The nodes name a new auction at once, and the manager's list has its title a moment later. */
    private void learnAuctions(ClusterView view) {
        view.nodes().stream()
                .flatMap(node -> node.status().perAuction().stream())
                .filter(status -> NodeReport.auctionGroup(status) != 0)
                .forEach(status -> auctions.putIfAbsent(
                        NodeReport.auctionGroup(status),
                        new Draft.AuctionName(status.auctionId(), status.auctionId())));
        if (view.market().list() != null) {
            for (AuctionInfo info : view.market().list().auctions()) {
                String title = PlainText.line(info.title() == null ? info.auctionId() : info.title());
                auctions.put(info.group(), new Draft.AuctionName(info.auctionId(), title));
            }
        }
    }

    private Stream<Page> pages() {
        return Stream.concat(others.stream(), bids.stream());
    }

    /** Returns the stories, oldest first. The list is the same object until one of them changes. */
    public List<Story> all() {
        return stories;
    }

    /** Returns the newest version of a story, unless later ones have pushed it out. */
    public Optional<Story> find(Story.Id id) {
        return stories.stream().filter(story -> story.id().equals(id)).findFirst();
    }

    private void clear() {
        evidence.clear();
        views.clear();
        auctions.clear();
        bids.clear();
        others.clear();
        stories = List.of();
        toldMs = Long.MIN_VALUE / 2;
    }
}
