package org.gavel.desktop.screens.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/** A bid's way as the nodes trace it: client, active, follower, held, committed, delivered. All within one ms, as on one machine. */
class BidsWayTest {
    private static final Uid ACTIVE = new Uid(0xA000_0000_0000_0000L);
    private static final Uid FOLLOWER = new Uid(0xB000_0000_0000_0000L);
    private static final Uid TOVE = new Uid(0x7000_0000_0000_0000L);
    private static final Map<Uid, String> NAMES = Map.of(ACTIVE, "amber", FOLLOWER, "birch");
    private static final long AT_MS = 5_000;

    private final TimelineModel model = new TimelineModel();

    private static TraceEvent event(Uid node, String protocol, String kind, Uid peer, long message, String peerName) {
        return TraceEvent.ofMessage(AT_MS, node, protocol, kind, 2, Uid.NOBODY, kind + " entry 4", peer, message, peerName).about(4);
    }

    private static TraceEvent between(Uid node, String kind, Uid peer, long message) {
        return event(node, "replication", kind, peer, message, "");
    }

    private static final List<TraceEvent> AT_THE_ACTIVE = List.of(event(ACTIVE, "replication", "submit-received", TOVE, 3, "tove").atLogicalTime(1),
        between(ACTIVE, "append-sent", FOLLOWER, 41).atLogicalTime(2), between(ACTIVE, "held-received", FOLLOWER, 42).atLogicalTime(5),
        event(ACTIVE, "replication", "committed", Uid.NOBODY, 0, "").atLogicalTime(6), event(ACTIVE, "multicast", "delivered-sent", TOVE, 44, "tove").atLogicalTime(7),
        between(ACTIVE, "commit-sent", FOLLOWER, 43).atLogicalTime(8));
    private static final List<TraceEvent> AT_THE_FOLLOWER = List.of(between(FOLLOWER, "append-received", ACTIVE, 41).atLogicalTime(3), between(FOLLOWER, "held-sent", ACTIVE, 42).atLogicalTime(4),
        between(FOLLOWER, "committed", ACTIVE, 43).atLogicalTime(9));

    /** The follower's batch arrives first. */
    private void tellAll() {
        List<TraceEvent> batches = new ArrayList<>(AT_THE_FOLLOWER);
        batches.addAll(AT_THE_ACTIVE);
        NAMES.forEach(model.wording()::name);
        model.add(batches);
        model.update();
    }

    private TimelineEntry entry(String kind, Uid node) {
        return model.traced().stream().filter(e -> e.event().kind().equals(kind) && e.event().node().equals(node)).findFirst().orElseThrow();
    }

    @Test
    void shouldDrawEveryMessageForwardsThoughAllHappenedWithinOneMs() {
        tellAll();
        model.routine(true);
        assertThat(model.diagram().arrows()).hasSize(5).allMatch(arrow -> arrow.from().x() < arrow.to().x());
        assertThat(model.diagram().arrows()).filteredOn(arrow -> Way.isReply(arrow.from().entry().event()))
            .extracting(arrow -> arrow.from().entry().event().kind()).containsExactly("held-sent", "delivered-sent");
    }

    @Test
    void shouldInferTheClientsEndsFromTheAuctioneersEvents() {
        tellAll();
        assertThat(model.log()).filteredOn(TimelineEntry::isClient).extracting(e -> e.client() + " " + e.event().kind()).containsExactly("tove submit-sent", "tove delivered-received");
    }

    @Test
    void shouldKnowThatADeliveryHappenedAfterItsEntryWasHeld() {
        tellAll();
        Map<TimelineEntry, Map<Uid, Long>> clocks = HappenedBeforeTest.clocks(model.traced());
        assertThat(clocks.get(entry("delivered-received", TOVE))).containsEntry(TOVE, 2L).containsEntry(ACTIVE, 5L).containsEntry(FOLLOWER, 2L);
        assertThat(clocks.get(entry("append-received", FOLLOWER))).containsEntry(TOVE, 1L).containsEntry(ACTIVE, 2L).containsEntry(FOLLOWER, 1L);
        assertThat(clocks.get(entry("committed", FOLLOWER))).containsEntry(ACTIVE, 6L).containsEntry(FOLLOWER, 3L);
    }

    @Test
    void shouldExportTheWholeWayToShiVizWithTheClientAsAHost() {
        tellAll();
        String log = HappenedBeforeTest.shiViz(model.traced(), model.wording());
        assertThat(log).contains("multicast delivered-received: ").contains("\ntove {\"tove\":1}\n").contains("\ntove {\"tove\":2,\"amber\":5,\"birch\":2}\n");
    }

    @Test
    void shouldShowCommitNoticesOnlyOnRequestAndNoBidAmongElections() {
        tellAll();
        assertThat(model.log()).hasSize(9).noneMatch(e -> e.event().kind().equals("commit-sent"));
        assertThat(model.diagram().marks()).hasSize(9);
        model.topic(Topic.ELECTIONS);
        assertThat(model.diagram().marks()).isEmpty();
        assertThat(model.log()).isEmpty();
        model.topic(Topic.BIDS);
        model.routine(true);
        assertThat(model.log()).hasSize(11);
    }

    /** After a power cut, the replicas acknowledge their last entry to whichever node is the next auctioneer. */
    @Test
    void shouldNotAttachTheMessagesOfALaterEpochToABid() {
        tellAll();
        long laterMs = AT_MS + 43_000;
        for (List<Uid> pair : List.of(List.of(ACTIVE, FOLLOWER), List.of(FOLLOWER, ACTIVE))) {
            model.add(List.of(
                TraceEvent.ofMessage(laterMs, pair.get(0), "replication", "held-sent", 2, Uid.NOBODY, "acknowledges entry 4", pair.get(1), 50, "").about(4),
                TraceEvent.ofMessage(laterMs, pair.get(1), "replication", "held-received", 2, Uid.NOBODY, "acknowledges entry 4", pair.get(0), 50, "").about(4)));
        }
        model.update();
        assertThat(model.diagram().boxes()).singleElement().satisfies(box -> assertThat(box.episode().last().event().atMs()).isEqualTo(AT_MS));
    }

    /** A join looks the same, and so does a bid in an older recording. */
    @Test
    void shouldNotCallACommandABidWithoutEvidence() {
        tellAll();
        assertThat(model.diagram().boxes()).extracting(box -> box.episode().title()).containsExactly("Request");
    }

    @Test
    void shouldCountPromisesAsPartOfElections() {
        model.add(List.of(between(ACTIVE, "prepare-sent", FOLLOWER, 5), between(FOLLOWER, "prepare-received", ACTIVE, 5)));
        model.update();
        model.topic(Topic.ELECTIONS);
        assertThat(model.diagram().arrows()).hasSize(1);
        model.topic(Topic.BIDS);
        assertThat(model.diagram().marks()).isEmpty();
    }
}
