package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.messages.AuctioneerState;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceKind;
import org.gavel.protocol.wire.Message;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What one says who has no say in it, or not any more, is traced and changes nothing: forged messages, and late ones of former INMs and actives. */
class StrayMessagesTest {
    private static final String LAMP = "lamp-1";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final List<TraceEvent> drops = new ArrayList<>();
    private SimulatedHost forgersHost;
    private NodeRef forger;
    private LinkLayer forgersLinks;
    private DirectoryEntry before;
    private long group;

    @BeforeEach
    void startAnAuctionAndAForger() {
        cluster.net.onTrace(event -> event.protocol().equals("auction") && event.is(TraceKind.DROPPED), drops::add);
        cluster.start(6).settle();
        cluster.startAuction(cluster.bidder("sela"), "lamp", 600_000);
        cluster.await("three whole copies", () -> cluster.isWhole(LAMP), 10_000);
        before = entry();
        group = before.assignment().group();
        forgersHost = cluster.net.newHost("forger");
        forger = new NodeRef(new Uid(0xF000L << 48), forgersHost.wallClockMs(), forgersHost.address(), "forger", ProcessIdentity.UNKNOWN);
        forgersLinks = new LinkLayer(forgersHost, forger, SimulatedCluster.NAME, (from, address, number, message) -> { });
        forgersHost.start(forgersLinks);
    }

    @Test
    void shouldDropWhatAStrangerSaysToTheInm() {
        Running inm = cluster.inm();
        forge(inm, new AuctionMessage.Finished(LAMP, soldTo("forger"), ""));
        forge(inm, new AuctionMessage.ActiveReport(LAMP, 99, forger, List.of(forger.uid()), 1, forger.uid(), "forger", 1, 0, AuctioneerState.OVER, List.of(), "", List.of()));
        forge(inm, new AuctionMessage.NeedMember(LAMP, 99, List.of(), before.group().members().stream().map(NodeRef::uid).toList()));
        forge(inm, new AuctionMessage.AssignReply(LAMP, true, "", 7));

        assertThat(entry()).as("the ring's word on the auction").isEqualTo(before);
        assertThat(dropped(inm)).isEqualTo(4);
        assertThat(cluster.isWhole(LAMP)).isTrue();
    }

    @Test
    void shouldDropWhatAStrangerSaysToAnAuctionsNodes() {
        Running active = cluster.active(LAMP);
        for (Running member : cluster.alive()) {
            forge(member, new AuctionMessage.Assign(new ViewId(1, 99, 99), 99, "vase-9", List.of(forger), List.of(), before.assignment().item().toJson().toString(), 60_000,
                forger.uid(), "forger"));
            forge(member, new AuctionMessage.Replacement(LAMP, forger, 7));
        }

        assertThat(cluster.isWhole(LAMP)).isTrue();
        assertThat(cluster.idle()).as("nobody took the forger's assignment").hasSize(1);
        assertThat(cluster.group(active, LAMP).members()).doesNotContain(forger);
        assertThat(cluster.alive()).allMatch(n -> dropped(n) >= 1);
        assertThat(dropped(active)).as("the replacement, too").isEqualTo(2);
    }

    @Test
    void shouldDropWhatAFollowerSaysInItsActivesName() {
        Running inm = cluster.inm();
        NodeRef follower = cluster.followers(LAMP).get(0).node.self();
        inm.host.execute(() -> {
            inm.node.auctionManager().settlement().onFinished(follower, new AuctionMessage.Finished(LAMP, soldTo("follower"), ""));
            inm.node.auctionManager().onActiveReport(follower, report(follower, before.group().epoch()));
            inm.node.auctionManager().onNeedMember(follower, new AuctionMessage.NeedMember(LAMP, before.group().epoch(), List.of(follower.uid()), List.of()));
        });
        cluster.run(1_000);

        assertThat(entry()).isEqualTo(before);
        assertThat(dropped(inm)).isEqualTo(3);
    }

    @Test
    void shouldDropWhatAFormerActiveStillSays() {
        Running inm = cluster.inm();
        Running old = cluster.active(LAMP);
        old.host.crash();
        cluster.await("another leads, and the ring knows", () -> cluster.active(LAMP) != null && entry().group().epoch() > before.group().epoch(), 20_000);
        cluster.run(3_000);
        DirectoryEntry now = entry();
        long strays = dropped(inm);
        inm.host.execute(() -> {
            inm.node.auctionManager().onActiveReport(old.node.self(), report(old.node.self(), before.group().epoch()));
            inm.node.auctionManager().settlement().onFinished(old.node.self(), new AuctionMessage.Finished(LAMP, soldTo("old"), ""));
            inm.node.auctionManager().onNeedMember(old.node.self(), new AuctionMessage.NeedMember(LAMP, before.group().epoch(), List.of(old.uid()), List.of()));
        });
        cluster.run(1_000);

        assertThat(entry()).isEqualTo(now);
        assertThat(inm.node.auctionManager().reports().newest(LAMP).active()).isEqualTo(cluster.active(LAMP).node.self());
        assertThat(dropped(inm) - strays).isEqualTo(3);
    }

    @Test
    void shouldDropWhatAFormerInmStillSays() {
        Running old = cluster.inm();
        Running idle = cluster.idle().get(0);
        long epoch = old.node.ring().group().epoch();
        ViewId view = old.node.ring().view().id();
        old.host.crash();
        cluster.settle();
        idle.host.execute(() -> idle.node.auctions().onAssign(old.node.self(), 77, new AuctionMessage.Assign(view, epoch, "vase-9", before.group().members(), List.of(),
            before.assignment().item().toJson().toString(), 60_000, new Uid(1), "sela")));
        cluster.run(100);

        assertThat(idle.node.auctions().current()).isNull();
        assertThat(dropped(idle)).isEqualTo(1);
    }

    @Test
    void shouldKeepAcknowledgementsOfParticipantsOnly() {
        Bidder mika = cluster.bidder("mika");
        cluster.join(mika, LAMP);
        Running active = cluster.active(LAMP);
        LongStream.range(0, 50).forEach(i -> active.host.execute(() -> cluster.group(active, LAMP).auctioneerRole().onMessage(
            new NodeRef(new Uid(0xE000L + i), 1, forgersHost.address(), "", ProcessIdentity.UNKNOWN), new Message.DeliveredUpTo(1_000_000))));
        cluster.run(100);

        assertThat(cluster.group(active, LAMP).auctioneerRole().acknowledgements()).as("rows of those that are attached").isLessThanOrEqualTo(1);
    }

    /** protocol.md section 14: a kill that was lost and is sent again must not hit the process that has taken the killed one's place. */
    @Test
    void shouldNotObeyAKillThatWasMeantForTheFormerStart() {
        Running idle = cluster.idle().get(0);
        PeerId former = idle.node.self().peer();
        idle.host.crash();
        Running restarted = cluster.restart(idle);
        cluster.settle();
        forgeToTheNode(restarted, new Message.Fault(1, former, "kill", 0, List.of(), 0, 0, ""));
        cluster.run(5_000);

        assertThat(restarted.host.isAlive()).as("the newer start").isTrue();

        forgeToTheNode(restarted, new Message.Fault(2, restarted.node.self().peer(), "kill", 0, List.of(), 0, 0, ""));
        cluster.await("the very start that is named obeys", () -> !restarted.host.isAlive(), 5_000);
    }

    // ---------------------------------------------------------------- vocabulary

    private DirectoryEntry entry() {
        DirectoryEntry entry = cluster.inm().node.ring().state().directory().auction(LAMP).orElseThrow();
        assertThat(entry.stage()).isEqualTo(AuctionStage.RUNNING);
        return entry;
    }

    private void forge(Running to, Message message) {
        forgersHost.execute(() -> forgersLinks.send(to.node.self(), group, message));
        cluster.run(100);
    }

    private void forgeToTheNode(Running to, Message message) {
        forgersHost.execute(() -> forgersLinks.send(to.node.self(), Links.NODE_GROUP, message));
        cluster.run(100);
    }

    private static String soldTo(String name) {
        return new String(Outcome.of("closed", Outcome.Result.ACCEPTED, Uid.NOBODY, name, 1, Standing.NONE, true, "").toJson(), StandardCharsets.UTF_8);
    }

    private static AuctionMessage.ActiveReport report(NodeRef active, long epoch) {
        return new AuctionMessage.ActiveReport(LAMP, epoch, active, List.of(active.uid()), 1, active.uid(), active.name(), 1, 0, AuctioneerState.OVER, List.of(), "", List.of());
    }

    private long dropped(Running at) {
        return drops.stream().filter(event -> event.node().equals(at.node.self().uid())).count();
    }
}
