package org.gavel.desktop.model.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.desktop.testing.WatchedWorld;
import org.gavel.node.verification.simulation.SimulatedClient;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Stages the turns that a story takes only sometimes. */
class StagedStoriesTest {
    private static final String LAMP = "lamp-1";

    private final WatchedWorld watched = new WatchedWorld(1);
    private final World world = watched.world();
    private final StoryBook book = new StoryBook();
    private SimulatedClient ben;

    private void start(String... machines) {
        for (int i = 0; i < machines.length; i++) {
            world.startNode(new Uid((long) (machines.length - i) << 56), machines[i]);
        }
        run(5_000);
        world.newClient("Sara").start("lamp", 600_000);
        run(3_000);
        ben = world.newClient("Ben");
        ben.bid(LAMP, 50_00);
        run(3_000);
    }

    private void run(long ms) {
        watched.run(ms, book::absorb);
    }

    private Story last(StoryKind kind) {
        return book.all().stream()
                .filter(story -> story.kind() == kind)
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private static List<String> captions(Story story) {
        return story.steps().stream().map(step -> step.caption().headline()).toList();
    }

    @Test
    void shouldSayWhyAHealthyFollowerWasReplaced() {
        start("a", "a", "a", "a", "b");
        world.startNode(new Uid(5), "c");
        run(20_000);

        Story story = last(StoryKind.NEW_FOLLOWER);
        assertThat(story.summary().detail()).endsWith("to spread the auction over more machines");
        assertThat(captions(story).get(0)).contains("is healthy, but shares its machine");
    }

    @Test
    void shouldDrawADeliveryThatWasSentAgain() {
        start("a", "b", "c", "d", "e");
        SimulatedClient anna = world.newClient("Anna");
        anna.join(LAMP);
        run(3_000);
        world.cut(world.active(LAMP).host(), anna.host());
        ben.bid(LAMP, 60_00);
        run(100);
        world.heal();
        run(3_000);

        Story story = last(StoryKind.BID);
        assertThat(story.summary().detail()).isEqualTo("Entry 6 was sent again to Anna");
        assertThat(story.summary().isRoutine()).isFalse();
        assertThat(story.frames().stream().flatMap(frame -> frame.transfers().stream()))
                .filteredOn(transfer -> transfer.kind() == Transfer.Kind.DELIVERY
                        && story.clients().get(transfer.to()).equals("Anna"))
                .extracting(Transfer::isUnanswered)
                .startsWith(true)
                .endsWith(false);
    }

    @Test
    void shouldDrawABidderOnceWhoHasTwoClients() {
        start("a", "b", "c", "d", "e");
        world.newClient("Ben", ben.uid()).join(LAMP);
        SimulatedClient anna = world.newClient("Anna");
        anna.join(LAMP);
        run(3_000);

        ben.bid(LAMP, 60_00);
        run(3_000);
        assertThat(last(StoryKind.BID).clients().values()).containsExactlyInAnyOrder("Ben", "Anna");

        anna.bid(LAMP, 70_00);
        run(3_000);
        assertThat(last(StoryKind.BID).clients().values()).containsExactlyInAnyOrder("Ben", "Anna");
    }

    @Test
    void shouldCountABidOnceThatIsRepeatedAtTheNewAuctioneer() {
        start("a", "b", "c", "d", "e");
        SimulatedNode auctioneer = world.active(LAMP);
        world.cut(auctioneer.host(), ben.host());
        ben.bid(LAMP, 60_00);
        run(50);
        auctioneer.kill();
        run(8_000);

        Story story = last(StoryKind.BIDDER_RETURNS);
        assertThat(story.summary().headline()).isEqualTo("Ben found the new auctioneer");
        assertThat(story.summary().detail()).startsWith("It fetched entries 5 to ");
        assertThat(story.stages()).endsWith(Stage.REPEAT);
    }

    @Test
    void shouldNotCallTheSpareNewAfterAFailover() {
        start("a", "b", "c", "a", "b", "c", "a");
        run(20_000);
        long beforeMs = watched.view().nowMs();
        List<Uid> followers =
                world.followers(LAMP).stream().map(SimulatedNode::uid).toList();
        world.active(LAMP).kill();
        run(8_000);

        assertThat(book.all())
                .filteredOn(story -> story.kind() == StoryKind.NEW_FOLLOWER && story.atMs() > beforeMs)
                .extracting(story -> story.id().subject())
                .isNotEmpty()
                .doesNotContainAnyElementsOf(followers);
    }

    @Test
    void shouldSayThatAMaximumOutbidsABidAtOnce() {
        start("a", "b", "c", "d", "e");
        world.newClient("Anna").say(LAMP, SaleWord.maximum("", 987_00, 0));
        run(3_000);
        ben.bid(LAMP, 100_00);
        run(3_000);

        assertThat(captions(last(StoryKind.BID))).anyMatch(text -> text.endsWith("but Anna outbids it at once"));
    }

    @Test
    void shouldNameNoAmountOfAMaximum() {
        start("a", "b", "c", "d", "e");
        world.newClient("Anna").say(LAMP, SaleWord.maximum("", 987_00, 0));
        run(3_000);

        assertThat(book.all().stream()
                        .map(story -> story.summary() + " " + captions(story)
                                + story.frames().stream()
                                        .map(Story.Frame::transfers)
                                        .toList()))
                .anyMatch(text -> text.contains("Anna"))
                .noneMatch(text -> text.contains("987"));
    }
}
