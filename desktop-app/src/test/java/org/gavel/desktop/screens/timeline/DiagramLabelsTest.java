package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.node.recording.EarlierEvents;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.junit.jupiter.api.Test;

/** Checks the labels of commands that overlap, and of messages without a receipt. */
class DiagramLabelsTest {
    private static final Uid EMBER = new Uid(0xE000_0000_0000_0000L);
    private static final Uid CEDAR = new Uid(0x8000_0000_0000_0000L);
    private static final Uid SAM = new Uid(0x1000_0000_0000_0000L);
    private static final Uid ADA = new Uid(0x2000_0000_0000_0000L);
    private static final long AT_MS = 5_000;

    private final List<TimelineEntry> entries = new ArrayList<>();

    @Test
    void shouldDrawAFirstBidAndItsJoinAsOneGroupWithTheAmount() {
        joinAndBid(SAM);
        SpaceTimeDiagram diagram = diagram();
        assertThat(diagram.boxes()).singleElement().satisfies(box -> {
            assertThat(box.episode().title()).isEqualTo("Bid 55.00");
            assertThat(box.episode().entries()).isEqualTo(entries);
        });
        assertThat(diagram.marks())
                .as("the client's arrows are those of the join")
                .filteredOn(mark -> mark.entry().isClient())
                .extracting(SpaceTimeDiagram.Mark::note)
                .containsExactly("Request", "Answer for entry 8");
        assertThat(entries)
                .extracting(entry -> entry.event().sentence())
                .contains("receives the answer for entry 8 from " + EMBER.shortForm());
    }

    @Test
    void shouldKeepTheRequestOfAnotherClientApart() {
        joinAndBid(ADA);
        assertThat(diagram().boxes()).extracting(box -> box.episode().title()).containsExactly("Request", "Bid 55.00");
    }

    @Test
    void shouldSayThatTheReceiverIsDownOnlyWhileItIs() {
        add(EMBER, "election", "token-sent", "sent a token", CEDAR, 1, "");
        add(CEDAR, "election", "token-sent", "sent a token", EMBER, 2, "");
        entries.add(TimelineEntry.concluded(AT_MS + 1, EMBER, TraceKind.POWER_OFF, "lost power"));
        TraceEvent late =
                TraceEvent.ofMessage(AT_MS + 2, CEDAR, "election", "token-sent", 2, CEDAR, "sent", EMBER, 3, "");
        entries.add(TimelineEntry.of(entries.size(), late, ""));
        SpaceTimeDiagram diagram = diagram();
        assertThat(diagram.arrows())
                .extracting(diagram::missingReceipt)
                .containsExactly("No receipt", "No receipt", "ember is down");
    }

    @Test
    void shouldKeepTheNewLeadersLineWhenItsPredecessorStillTakesACommand() {
        add(EMBER, "replication", "submit-received", "appends command 1 as entry 8", SAM, 25, "Sam");
        add(CEDAR, "replication", "serving", "serves as leader of epoch 2", Uid.NOBODY, 0, "");
        add(EMBER, "replication", "submit-received", "appends command 1 as entry 9", ADA, 25, "Ada");
        add(EMBER, "replication", "fenced", "steps down", Uid.NOBODY, 0, "");

        assertThat(diagram().spans())
                .filteredOn(span -> span.state() == SpaceTimeDiagram.State.AUCTIONEER)
                .extracting(span -> Double.isInfinite(span.toX()))
                .containsExactly(false, true);
    }

    @Test
    void shouldGiveARestartedLeaderItsLineAgainWhenItTakesACommand() {
        add(EMBER, "replication", "submit-received", "appends command 1 as entry 8", SAM, 25, "Sam");
        add(CEDAR, "replication", "serving", "serves as leader of epoch 2", Uid.NOBODY, 0, "");
        add(CEDAR, "replication", "fenced", "steps down", Uid.NOBODY, 0, "");
        add(EMBER, "discovery", "start", "starts", Uid.NOBODY, 0, "");
        add(EMBER, "replication", "submit-received", "appends command 1 as entry 12", ADA, 25, "Ada");

        assertThat(diagram().spans())
                .filteredOn(span -> span.state() == SpaceTimeDiagram.State.AUCTIONEER)
                .extracting(span -> Double.isInfinite(span.toX()))
                .containsExactly(false, false, true);
    }

    @Test
    void shouldNotShowANodeAsRestartedWhenItNoticesTheRestartOfAnother() {
        add(EMBER, "replication", "serving", "serves as leader of epoch 2", Uid.NOBODY, 0, "");
        TraceEvent noticed = TraceEvent.of(AT_MS, EMBER, "heartbeat", "restarted", 0, CEDAR, "its process has exited");
        entries.add(TimelineEntry.of(entries.size(), noticed, ""));

        SpaceTimeDiagram diagram = diagram(true);
        assertThat(diagram.spans()).singleElement().satisfies(span -> assertThat(span.toX())
                .as("the end of the leader's line")
                .isInfinite());
        assertThat(diagram.marks())
                .extracting(SpaceTimeDiagram.Mark::note)
                .containsExactly("ember leads", "Sees cedar restart");
    }

    /** The bid arrives before the join is answered, so it has no message number and no ends at the client. */
    private void joinAndBid(Uid bidder) {
        add(EMBER, "replication", "submit-received", "appends command 1 as entry 8", SAM, 25, "Sam");
        add(EMBER, "replication", "submit-received", "appends command 2 as entry 9", bidder, 0, "");
        add(EMBER, "replication", "committed", "committed entry 8", Uid.NOBODY, 0, "");
        add(EMBER, "multicast", "delivered-sent", "delivers entry 8 to Sam", SAM, 138, "Sam");
        add(EMBER, "replication", "committed", "committed entry 9 (bid of 55.00 accepted)", Uid.NOBODY, 0, "");
    }

    private void add(Uid node, String protocol, String kind, String text, Uid peer, long message, String client) {
        TraceEvent event = EarlierEvents.completed(
                TraceEvent.ofMessage(AT_MS, node, protocol, kind, 2, Uid.NOBODY, text, peer, message, client));
        for (TraceEvent end : ClientEnds.with(event)) {
            entries.add(TimelineEntry.of(entries.size(), end, end.node().equals(node) ? "" : client));
        }
    }

    private SpaceTimeDiagram diagram() {
        return diagram(false);
    }

    private SpaceTimeDiagram diagram(boolean routine) {
        Wording wording = new Wording();
        wording.name(EMBER, "ember");
        wording.name(CEDAR, "cedar");
        return DiagramLayout.of(
                entries,
                List.of(),
                new StoryEpisodes(List.of()),
                List.of(EMBER, CEDAR),
                Topic.ALL,
                routine,
                null,
                wording);
    }
}
