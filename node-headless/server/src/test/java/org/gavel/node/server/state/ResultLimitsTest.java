package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.directory.ResultLimits;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Hammer;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;

/** Tests that the ring refuses a start before it would have to forget anything that a bill depends on. */
class ResultLimitsTest {
    private static final ResultLimits LIMITS = new ResultLimits(2, 4, 100);
    private static final String RECORD = "{\"lots\":\"" + "x".repeat(60) + "\"}";

    private final RingLab lab = RingLab.of(5, LIMITS);
    private final RingState ring = lab.state;
    private int requests;

    private DirectoryCommand.Claim claim(String itemId) {
        return RingLab.claim(itemId, "r" + ++requests, 2, 3, 4, 5);
    }

    private DirectoryCommand.Claim claimSale(String name) {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 0, "€", Steps.USUAL);
        DirectoryCommand.Claim claim = claim(name);
        DirectoryCommand.Start start = new DirectoryCommand.Start(
                name,
                claim.start().requestId(),
                new Uid(1),
                "Mika",
                60_000,
                null,
                null,
                Item.ofSale(name, name, terms),
                null,
                "");
        return new DirectoryCommand.Claim(start, claim.members(), claim.acceptors(), true);
    }

    private static DirectoryCommand.Claim ofOldLog(DirectoryCommand.Claim claim) {
        return new DirectoryCommand.Claim(claim.start(), claim.members(), claim.acceptors(), false);
    }

    private String run(DirectoryCommand.Claim claim, boolean sold) {
        RingOutcome claimed = lab.say(claim);
        assertThat(claimed.accepted()).as(claimed.reason()).isTrue();
        String result = SaleRecord.with(RingLab.closed(sold), claim.start().sale() == null ? "" : RECORD);
        assertThat(lab.say(new DirectoryCommand.Settle(claimed.auctionId(), result, ""))
                        .accepted())
                .isTrue();
        lab.say(new DirectoryCommand.Freed(claimed.auctionId()));
        return claimed.auctionId();
    }

    private void runUnsold(int count) {
        for (int i = 0; i < count; i++) {
            run(claim("globe"), false);
        }
    }

    private RingOutcome sellOnPaper(String auctionId) {
        Change change = new Change.Correction(
                new Hammer(auctionId, "lamp", 0, Uid.NOBODY, 0), Bidder.inTheRoom(auctionId, 13, ""), 80_00L, null);
        return lab.say(new EventStateCommand.Enter("r" + ++requests, new Uid(1), "clara", 0, "on paper", change));
    }

    @Test
    void shouldForgetOnlyTheAuctionsThatNoBillDependsOn() throws MalformedException {
        String sold = run(claim("mirror"), true);
        String sale = run(claimSale("evening"), false);
        String corrected = run(claim("lamp"), false);
        assertThat(sellOnPaper(corrected).accepted()).isTrue();
        runUnsold(3);
        byte[] snapshot = ring.snapshot();
        ring.restore(new RingState().snapshot());
        ring.restore(snapshot);

        runUnsold(3);

        assertThat(ring.directory().auctions())
                .extracting(DirectoryEntry::auctionId)
                .containsExactly(sold, sale, corrected, "globe-8", "globe-9");
        assertThat(ring.directory().auctionsForgotten()).isZero();
    }

    @Test
    void shouldRefuseToSellTheItemOfAForgottenAuction() {
        String forgotten = run(claim("lamp"), false);
        runUnsold(2);

        assertThat(sellOnPaper(forgotten).reason()).contains("no longer has auction lamp-1");
    }

    @Test
    void shouldRefuseAStartOnceItHoldsTheMostBilledAuctions() {
        ring.items().available().stream().limit(LIMITS.billedMax()).forEach(item -> run(claim(item.id()), true));
        DirectoryCommand.Claim next = claim("mirror");

        assertThat(ring.directory().startRefusal(next.start())).get().asString().contains("limit of 4", "event create");
        assertThat(ring.directory().limitWarning()).get().asString().contains("holds 4 of at most 4");
        assertThat(lab.say(next).accepted()).isFalse();
        assertThat(ring.refusalCodeOf(next.start().requestId())).isEqualTo(RefusalCode.LIMIT_REACHED);
        assertThat(ring.directory().auctions()).hasSize(LIMITS.billedMax());
    }

    @Test
    void shouldRefuseASaleInsteadOfDroppingTheLotsOfAnother() {
        run(claimSale("spring"), false);
        run(claimSale("summer"), false);

        assertThat(ring.directory().auctions()).noneMatch(DirectoryEntry::lacksLots);
        assertThat(lab.say(claimSale("autumn")).reason()).contains("no room for the lots");
        assertThat(lab.say(claim("lamp")).accepted()).isTrue();
    }

    @Test
    void shouldReplayAnOldLogToItsOldResult() {
        run(ofOldLog(claim("lamp")), true);
        run(ofOldLog(claimSale("spring")), false);
        run(ofOldLog(claimSale("summer")), false);

        assertThat(ring.directory().auctions())
                .extracting(DirectoryEntry::lacksLots)
                .containsExactly(true, false);
        assertThat(ring.directory().auctionsForgotten()).isOne();
        assertThat(ring.snapshot()).asString(StandardCharsets.UTF_8).doesNotContain("unbilledForgotten");
        runUnsold(3);
        assertThat(ring.directory().auctionsForgotten()).as("the warning stays").isOne();
        assertThat(ring.directory().auction("summer-3")).isPresent();
    }
}
