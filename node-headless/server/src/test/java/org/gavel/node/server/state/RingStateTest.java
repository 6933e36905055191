package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.gavel.node.server.state.command.RequestAnswers;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.Assignment;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.ResultLimits;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.testing.RingViews;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of the ring's state, protocol.md section 8, one by one. */
class RingStateTest {
    private static final int OVER_MAX = ResultLimits.DEFAULTS.unbilledMax();

    private final RingLab lab = RingLab.of(9);
    private final RingState ring = lab.state;

    private CatalogueItem item(String id) {
        return ring.items().item(id).orElseThrow();
    }

    private void run(String auctionId, int active) {
        assertThat(lab.say(new DirectoryCommand.Activated(auctionId, 1, new Uid(active), List.of())).accepted()).isTrue();
    }

    @Test
    void shouldClaimAnItemUnderAnIdThatCanBeSaidAloud() {
        RingOutcome first = lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(first).isEqualTo(new RingOutcome("claim", true, "lamp-1", RingLab.FOUNDATION + 2, "assigned", false, ""));
        RingOutcome second = lab.say(RingLab.claim("globe", "r2", 6, 7, 8, 9));
        assertThat(second.auctionId()).isEqualTo("globe-2");
        assertThat(second.group()).as("no other ring has it").isEqualTo(RingLab.FOUNDATION + 3);
        assertThat(item("lamp")).isEqualTo(new CatalogueItem(item("lamp").item(), ItemStatus.CLAIMED, "lamp-1"));
        assertThat(ring.items().available()).extracting(Item::id).hasSize(10).doesNotContain("lamp", "globe");
        assertThat(ring.directory().auctionOfGroup(second.group()).orElseThrow().itemId()).isEqualTo("globe");
    }

    @Test
    void shouldAnswerARepeatedRequestWithItsFirstAuction() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        RingOutcome again = lab.say(RingLab.claim("lamp", "r1", 6, 7, 8, 9));
        assertThat(again.accepted() && again.repeat()).isTrue();
        assertThat(again.auctionId()).isEqualTo("lamp-1");
        assertThat(ring.directory().auctions()).hasSize(1);
        lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(false), ""));
        assertThat(lab.say(RingLab.claim("lamp", "r1", 6, 7, 8, 9)).state()).isEqualTo("finished");
    }

    @Test
    void shouldNeverSellAnItemTwice() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.say(RingLab.claim("lamp", "r2", 6, 7, 8, 9)).reason()).contains("'lamp'").contains("lamp-1");
        lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), ""));
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.SOLD);
        assertThat(lab.say(RingLab.claim("lamp", "r3", 6, 7, 8, 9)).reason()).contains("was sold in lamp-1");
        assertThat(lab.say(new DirectoryCommand.Release("lamp", "x1")).reason()).contains("a sold item cannot be released");
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.SOLD);
    }

    @Test
    void shouldNotLetALateResultOfALapsedOrReleasedAuctionTouchTheItem() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        lab.say(new DirectoryCommand.Lapse("lamp-1", "nobody confirmed"));
        assertThat(lab.say(RingLab.claim("lamp", "r2", 6, 7, 8, 9)).auctionId()).isEqualTo("lamp-2");
        RingOutcome late = lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), ""));
        assertThat(late.accepted()).isFalse();
        assertThat(item("lamp").auctionId()).isEqualTo("lamp-2");
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.CLAIMED);

        lab.say(new DirectoryCommand.Release("lamp", "x2"));
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-2", RingLab.closed(true), "")).accepted()).isFalse();
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.AVAILABLE);
    }

    @Test
    void shouldOfferAnUnsoldItemAgain() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        run("lamp-1", 5);
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(false), "")).state()).isEqualTo("finished");
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.AVAILABLE);
        assertThat(lab.say(RingLab.claim("lamp", "r2", 6, 7, 8, 9)).auctionId()).isEqualTo("lamp-2");
    }

    @Test
    void shouldSettleOnceAndAcceptTheSameResultAgain() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), ""));
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), "")).repeat()).isTrue();
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(false), "")).accepted()).isFalse();
        assertThat(ring.directory().auction("lamp-1").orElseThrow().result()).isEqualTo(RingLab.closed(true));
    }

    @Test
    void shouldKeepTheItemOfACancelledAuctionUntilAnOperatorReleasesIt() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        run("lamp-1", 5);
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.cancelled(), "")).state()).isEqualTo("cancelled");
        assertThat(lab.say(RingLab.claim("lamp", "r2", 6, 7, 8, 9)).reason()).contains("lamp-1").contains("operator");
        assertThat(lab.say(new DirectoryCommand.Release("lamp", "x3")).accepted()).isTrue();
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.AVAILABLE);
        assertThat(lab.say(new DirectoryCommand.Release("lamp", "x4")).reason()).contains("already available");
        assertThat(lab.say(new DirectoryCommand.Release("sofa", "x5")).reason()).contains("no item 'sofa'");
    }

    /** Its answer may have been lost with the INM that gave it, and the item be somebody else's. */
    @Test
    void shouldReleaseOnceForOneRequest() throws MalformedException {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.say(new DirectoryCommand.Release("lamp", "olga")).repeat()).isFalse();
        lab.say(RingLab.claim("lamp", "r2", 6, 7, 8, 9));
        ring.restore(ring.snapshot());
        RingOutcome again = lab.say(new DirectoryCommand.Release("lamp", "olga"));
        assertThat(again).isEqualTo(new RingOutcome("release", true, "", 0, "", true, ""));
        assertThat(item("lamp").auctionId()).isEqualTo("lamp-2");
    }

    @Test
    void shouldRefuseForGoodWhatItHasRefused() throws MalformedException {
        lab.say(ClusterCommand.Refuse.because("r1", "too few nodes"));
        ring.restore(ring.snapshot());
        assertThat(lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5)).reason()).isEqualTo("too few nodes");
        assertThat(ring.answerTo("r1")).hasValueSatisfying(a -> assertThat(a.accepted()).isFalse());
        assertThat(lab.say(RingLab.claim("lamp", "r2", 2, 3, 4, 5)).accepted()).isTrue();
        assertThat(lab.say(ClusterCommand.Refuse.because("r2", "too few nodes")).auctionId()).as("nor the other way round").isEqualTo("lamp-1");
    }

    @Test
    void shouldForgetTheOldestAnswers() {
        lab.say(ClusterCommand.Refuse.because("r0", "x".repeat(RequestAnswers.REASON_CHARS_MAX + 1)));
        assertThat(ring.answerTo("r0").orElseThrow().reason()).hasSizeLessThan(100);
        for (int i = 1; i <= RequestAnswers.KEPT_MAX; i++) {
            lab.say(ClusterCommand.Refuse.because("r" + i, "too few nodes"));
        }
        assertThat(ring.answerTo("r0")).isEmpty();
        assertThat(ring.answerTo("r1")).isPresent();
    }

    @Test
    void shouldNotTakeAVoidCloseForAResult() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        String early = "{\"type\":\"close\",\"result\":\"void\",\"reason\":\"too early\"}";
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", early, "")).reason()).contains("is not an auction result");
        assertThat(lab.say(new DirectoryCommand.Settle("lamp-1", "{", "")).accepted()).isFalse();
        assertThat(ring.directory().auction("lamp-1").orElseThrow().stage()).isEqualTo(AuctionStage.ASSIGNED);
    }

    @Test
    void shouldRefuseNodesThatAreNotIdle() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.say(RingLab.claim("globe", "r2", 5, 6, 7, 8)).reason()).contains("not idle").contains("lamp-1");
        assertThat(lab.say(RingLab.claim("globe", "r3", 1, 6, 7, 8)).reason()).contains("is the manager");
        assertThat(lab.say(RingLab.claim("globe", "r4", 6, 7, 8, 12)).reason()).contains("not a member of the ring");
        assertThat(lab.say(RingLab.claim("globe", "r5", 6, 6, 7, 8)).reason()).contains("twice");
        assertThat(lab.say(RingLab.claim("globe", "r6")).reason()).contains("1 to 4 nodes");
        assertThat(item("globe").status()).isEqualTo(ItemStatus.AVAILABLE);
        assertThat(ring.directory().auctions()).as("refused claims use up no number").hasSize(1);
        assertThat(lab.say(RingLab.claim("globe", "r7", 6, 7, 8, 9)).auctionId()).isEqualTo("globe-2");
    }

    @Test
    void shouldRefuseWhatCannotBeAuctioned() {
        assertThat(lab.say(RingLab.claim("sofa", "r", 2, 3, 4, 5)).reason()).contains("no item 'sofa'").contains("list");
        DirectoryCommand.Claim good = RingLab.claim("lamp", "r", 2, 3, 4, 5);
        for (DirectoryCommand.Start start : List.of(
                new DirectoryCommand.Start("lamp", "a", Uid.NOBODY, "x", 0, null, null, null, null, ""),
                new DirectoryCommand.Start("lamp", "b", Uid.NOBODY, "x", 1, -1L, null, null, null, ""),
                new DirectoryCommand.Start("lamp", "c", Uid.NOBODY, "x", 1, null, -1L, null, null, ""),
                new DirectoryCommand.Start("lamp", "d", Uid.NOBODY, "x\u001b", 1, null, null, null, null, ""))) {
            RingOutcome outcome = lab.say(new DirectoryCommand.Claim(start, good.members(), good.acceptors(), true));
            assertThat(outcome.accepted()).isFalse();
            assertThat(outcome.reason()).isNotEmpty();
        }
        assertThat(ring.hasUsersData()).isFalse();
    }

    @Test
    void shouldAuctionAtThePricesOfTheStart() {
        DirectoryCommand.Claim good = RingLab.claim("lamp", "r", 2, 3, 4, 5);
        DirectoryCommand.Start start = new DirectoryCommand.Start("lamp", "r", new Uid(7), "Mika", 5_000, 1_00L, 9_00L, null, null, "");
        lab.say(new DirectoryCommand.Claim(start, good.members(), good.acceptors(), true));
        Assignment assignment = ring.directory().auction("lamp-1").orElseThrow().assignment();
        assertThat(assignment.item().startPriceCents()).isEqualTo(1_00);
        assertThat(assignment.item().reserveCents()).isEqualTo(9_00L);
        assertThat(item("lamp").item().startPriceCents()).as("the catalogue keeps its own").isEqualTo(40_00);
    }

    @Test
    void shouldDeriveDutiesFromViewAndDirectory() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.dutyOf(new Uid(5))).as("before an active is known").isEqualTo(Duty.FOLLOWER);
        run("lamp-1", 5);
        assertThat(lab.dutyOf(new Uid(1))).isEqualTo(Duty.INM);
        assertThat(lab.dutyOf(new Uid(5))).isEqualTo(Duty.ACTIVE);
        assertThat(lab.dutyOf(new Uid(2))).isEqualTo(Duty.FOLLOWER);
        assertThat(lab.dutyOf(new Uid(6))).isEqualTo(Duty.IDLE);
        assertThat(ring.duties().availableNodes()).isEqualTo(RingLab.nodes(6, 7, 8, 9));
        assertThat(ring.duties().auctionOf(new Uid(2)).orElseThrow().auctionId()).isEqualTo("lamp-1");
    }

    @Test
    void shouldFreeNodesOnlyAfterTheEnd() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        run("lamp-1", 5);
        assertThat(lab.say(new DirectoryCommand.Freed("lamp-1")).reason()).contains("needed");
        lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), ""));
        assertThat(lab.dutyOf(new Uid(2))).as("keeps its log until it is freed").isEqualTo(Duty.FOLLOWER);
        assertThat(lab.say(new DirectoryCommand.Freed("lamp-1")).accepted()).isTrue();
        assertThat(lab.say(new DirectoryCommand.Freed("lamp-1")).repeat()).isTrue();
        assertThat(ring.duties().availableNodes()).hasSize(8);
        assertThat(ring.directory().auction("lamp-1").orElseThrow().group().active()).isEqualTo(new Uid(5));
    }

    /** It was elected INM while the ring took it for idle, and leads an auction all the same. */
    @Test
    void shouldNameTheInmAmongTheNodesOfARunningAuctionButClaimNoneWithIt() {
        assertThat(lab.say(RingLab.claim("globe", "r2", 1, 6, 7)).reason()).contains("is the manager");
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        run("lamp-1", 5);
        assertThat(lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(3, 4, 5, 1))).accepted()).isTrue();
        assertThat(ring.duties().auctionOf(new Uid(1))).isPresent();
    }

    @Test
    void shouldNotReserveANodeOfAnotherAuction() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4));
        lab.say(RingLab.claim("globe", "r2", 5, 6, 7));
        assertThat(lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(2, 3, 4, 5))).reason()).contains("globe-2");
        assertThat(lab.say(new DirectoryCommand.Activated("lamp-1", 1, new Uid(2), List.of(new Uid(2), new Uid(6)))).reason()).contains("globe-2");
    }

    @Test
    void shouldKeepMembersThatLeftTheViewUntilTheyAreReplaced() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        lab.install(RingViews.without(ring.view(), Set.of(new Uid(2))).next(1, new Uid(1)));
        assertThat(ring.directory().auction("lamp-1").orElseThrow().group().contains(new Uid(2))).isTrue();
        assertThat(lab.say(new DirectoryCommand.Members("lamp-1", RingLab.nodes(2, 3, 4, 5, 6))).accepted()).as("known ones may stay").isTrue();
    }

    @Test
    void shouldCallARestartedNodeIdle() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        lab.install(RingViews.with(ring.view(), List.of(new Member(RingLab.node(2, 2), 9))).next(1, new Uid(1)));
        assertThat(lab.dutyOf(new Uid(2))).isEqualTo(Duty.IDLE);
        assertThat(ring.duties().availableNodes()).contains(RingLab.node(2, 2));
    }

    @Test
    void shouldLapseOnlyAnAssignment() {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        run("lamp-1", 5);
        assertThat(lab.say(new DirectoryCommand.Lapse("lamp-1", "late")).reason()).contains("running");
        lab.say(RingLab.claim("globe", "r2", 6, 7, 8, 9));
        assertThat(lab.say(new DirectoryCommand.Lapse("globe-2", "nobody confirmed")).accepted()).isTrue();
        assertThat(lab.say(new DirectoryCommand.Lapse("globe-2", "nobody confirmed")).repeat()).isTrue();
        assertThat(item("globe").status()).isEqualTo(ItemStatus.AVAILABLE);
        assertThat(ring.duties().availableNodes()).hasSize(4);
        assertThat(lab.say(new DirectoryCommand.Activated("globe-2", 9, new Uid(9), List.of())).reason()).contains("lapsed");
    }

    /** The INM may have seen no election when it proposed the lapse, and have let them elect one entry before it. */
    @Test
    void shouldNotLapseWhatItsNodesMayHaveOpened() throws MalformedException {
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(lab.say(new DirectoryCommand.Elect("lamp-1")).state()).isEqualTo("electing");
        ring.restore(ring.snapshot());
        assertThat(lab.say(new DirectoryCommand.Elect("lamp-1")).repeat()).isTrue();
        assertThat(lab.say(new DirectoryCommand.Lapse("lamp-1", "too few answered")).reason()).contains("is electing; only an auction that has not begun can lapse");
        assertThat(item("lamp").status()).isEqualTo(ItemStatus.CLAIMED);

        lab.say(RingLab.claim("globe", "r2", 6, 7, 8, 9));
        assertThat(lab.say(new DirectoryCommand.Lapse("globe-2", "too few answered")).state()).isEqualTo("lapsed");
        assertThat(lab.say(new DirectoryCommand.Elect("globe-2")).reason()).as("nor the other way round").contains("lapsed");
    }

    @Test
    void shouldTakeOnlyTheFirstCatalogue() {
        Item item = Item.of("sofa", "Sofa", null, 1, 1, null);
        assertThat(lab.say(ItemCommand.Catalogue.of(List.of(item))).accepted()).isFalse();
        assertThat(ring.items().all()).hasSize(12);
        RingLab fresh = new RingLab();
        assertThat(fresh.say(ItemCommand.Catalogue.of(List.of(item, item))).reason()).contains("already used by an earlier item");
        assertThat(fresh.state.items().hasCatalogue()).isFalse();
    }

    @Test
    void shouldRememberFoundingAndSales() {
        assertThat(ring.founded()).isFalse();
        lab.say(new ClusterCommand.Founded());
        assertThat(ring.founded()).isTrue();
        assertThat(ring.hasUsersData()).isFalse();
        lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(ring.hasUsersData()).isTrue();
    }

    @Test
    void shouldEitherDissolveOrSellButNeverBoth() throws MalformedException {
        assertThat(lab.say(new ClusterCommand.Dissolve("the other is larger")).accepted()).isTrue();
        RingLab copy = RingLab.of(9);
        copy.state.restore(ring.snapshot());
        assertThat(copy.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5)).reason()).contains("is merging");
        assertThat(lab.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5)).reason()).contains("is merging");
        assertThat(ring.hasUsersData()).isFalse();

        RingLab other = RingLab.of(9);
        other.say(RingLab.claim("lamp", "r1", 2, 3, 4, 5));
        assertThat(other.say(new ClusterCommand.Dissolve("the other is larger")).reason()).contains("has held auctions");
        assertThat(other.say(RingLab.claim("globe", "r2", 6, 7, 8, 9)).accepted()).isTrue();
    }

    @Test
    void shouldReadAViewFromAPayloadAsObjectOrAsText() {
        JsonObject body = new JsonObject();
        body.addProperty("payload", ViewPayload.write(RingLab.ring(3)));
        assertThat(new String(ring.apply(RingLab.entry(1, LogEntry.Kind.CONFIG, JsonFields.bytes(body))), StandardCharsets.UTF_8))
                .isEqualTo("{\"type\":\"config\"}");
        assertThat(ring.view()).isEqualTo(RingLab.ring(3));
        for (String bad : List.of("", "{}", "{\"payload\":7}", "{\"payload\":\"\"}", "{\"payload\":{\"members\":3}}", "[]")) {
            ring.apply(RingLab.entry(1, LogEntry.Kind.CONFIG, bad.getBytes(StandardCharsets.UTF_8)));
            assertThat(ring.view()).as("a payload that is no view changes nothing").isEqualTo(RingLab.ring(3));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{}", "{\"type\":\"sell\"}", "{\"type\":\"claim\"}", "{\"type\":\"claim\",\"itemId\":7}",
        "{\"type\":\"activated\",\"auctionId\":\"lamp-1\"}", "{\"type\":\"members\",\"auctionId\":\"lamp-1\",\"members\":[{}]}",
        "{\"type\":\"members\",\"auctionId\":\"lamp-1\",\"members\":[{\"uid\":\"2\",\"incarnation\":1,\"address\":\"here\"}]}",
        "{\"type\":\"freed\",\"auctionId\":\"x-9\"}", "{\"type\":\"settle\",\"auctionId\":\"x-9\",\"result\":\"{}\"}", "{\"type\":\"release\"}",
        "{\"type\":\"lapse\",\"auctionId\":\"x-9\"}", "{\"type\":\"catalogue\",\"items\":[{}]}", "{\"type\":\"activated\",\"auctionId\":\"x\",\"epoch\":1}"})
    void shouldRejectAnyOtherBodyWithASentence(String body) {
        byte[] before = ring.snapshot();
        RingOutcome outcome = lab.say(body.getBytes(StandardCharsets.UTF_8));
        assertThat(outcome.accepted()).isFalse();
        assertThat(outcome.reason()).isNotEmpty();
        assertThat(ring.snapshot()).isEqualTo(before);
    }

    @Test
    void shouldForgetTheOldestAuctionsThatAreOver() {
        int rounds = OVER_MAX + 5;
        for (int i = 1; i <= rounds; i++) {
            assertThat(lab.say(RingLab.claim("lamp", "r" + i, 2, 3, 4, 5)).auctionId()).isEqualTo("lamp-" + i);
            lab.say(new DirectoryCommand.Settle("lamp-" + i, RingLab.closed(false), ""));
            lab.say(new DirectoryCommand.Freed("lamp-" + i));
        }
        assertThat(ring.directory().auctions()).hasSize(OVER_MAX);
        assertThat(ring.directory().auction("lamp-5")).isEmpty();
        assertThat(ring.directory().auctionOfRequest("r5")).isEmpty();
        assertThat(ring.directory().auctionOfRequest("r6")).isPresent();
        assertThat(lab.say(RingLab.claim("lamp", "new", 2, 3, 4, 5)).auctionId()).as("numbers go on").isEqualTo("lamp-" + (rounds + 1));
    }

    /** It would hold its nodes for ever: they learn from the ring that it is settled, and that they are free. */
    @Test
    void shouldNotForgetALongAuctionWhenItEndsAfterAThousandShortOnes() {
        lab.say(RingLab.claim("lamp", "long", 2, 3, 4, 5));
        for (int i = 2; i <= OVER_MAX + 5; i++) {
            lab.say(RingLab.claim("globe", "r" + i, 6, 7, 8, 9));
            lab.say(new DirectoryCommand.Settle("globe-" + i, RingLab.closed(false), ""));
            lab.say(new DirectoryCommand.Freed("globe-" + i));
        }
        lab.say(new DirectoryCommand.Settle("lamp-1", RingLab.closed(true), ""));
        assertThat(ring.directory().auction("lamp-1")).as("settled").isPresent();
        assertThat(lab.say(RingLab.claim("globe", "busy", 5, 6, 7, 8)).reason()).as("its nodes serve it still").contains("lamp-1");
        lab.say(new DirectoryCommand.Freed("lamp-1"));
        assertThat(ring.directory().auction("lamp-1")).as("it has a buyer").isPresent();
        assertThat(ring.directory().auctions()).hasSize(OVER_MAX + 1);
    }

    @Test
    void shouldRefuseWhatIsNoSnapshotAndStayAsItWas() {
        byte[] before = ring.snapshot();
        String[] wrong = {"{", "{}", new String(before, StandardCharsets.UTF_8).replace("\"auctionsStarted\":", "\"others\":")};
        for (String json : wrong) {
            assertThatThrownBy(() -> ring.restore(json.getBytes(StandardCharsets.UTF_8))).as(json).isInstanceOf(MalformedException.class);
            assertThat(ring.snapshot()).isEqualTo(before);
        }
    }
}
