package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gavel.protocol.auction.sale.SaleClock;
import org.gavel.protocol.client.ClosingTime;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.LotInfoCache;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Operators;
import org.junit.jupiter.api.Test;

/** Tests a silent sale's closing time. The room also applies each command to a replica restored from a snapshot. */
class ClosingTimeTest {
    private static final long EIGHT_PM = 1_800_000_000_000L;
    private static final long MINUTE = 60_000;

    private final BiddingRoom room = BiddingRoom.prepared(SaleWay.SILENT, MINUTE, Steps.USUAL, lot("1"), lot("2"));

    private static SaleLot lot(String number) {
        return BiddingRoom.lot(number, 1_00, 0, 0, 0);
    }

    private Outcome closes(long minutes, long nowMinutes) {
        return room.clerk(SaleWord.closes(EIGHT_PM + minutes * MINUTE).sentAt(EIGHT_PM + nowMinutes * MINUTE));
    }

    private Outcome begin(long nowMinutes) {
        return room.clerk(SaleWord.begin().sentAt(EIGHT_PM + nowMinutes * MINUTE));
    }

    /** Returns the minutes after eight at which the first and the last lot close, for a reader with this clock. */
    private List<Long> shown(long nowMinutes) {
        ClosingTime closing = SaleInfo.of(
                        room.state.snapshot(), 0, room.timeMs, BiddingRoom.CLERK, Operators.NONE, new LotInfoCache())
                .closing(EIGHT_PM + nowMinutes * MINUTE)
                .orElseThrow();
        return List.of((closing.firstAtMs() - EIGHT_PM) / MINUTE, (closing.lastAtMs() - EIGHT_PM) / MINUTE);
    }

    @Test
    void shouldCloseOnTimeHoweverLongTheNodesWereOffBeforeItBegan() {
        closes(90, -1_000);
        assertThat(shown(-500)).containsExactly(90L, 91L);
        room.timeMs = 5 * MINUTE;
        begin(10);

        assertThat(shown(10)).containsExactly(90L, 91L);
        assertThat(room.tick(85 * MINUTE - 1).accepted()).isFalse();
        assertThat(room.tick(85 * MINUTE).lot()).isEqualTo("1");
    }

    @Test
    void shouldNotBeginAfterTheClosingTimeUntilThereIsANewOne() {
        closes(90, 0);
        assertThat(begin(90).why().code()).isEqualTo("closing-time-passed");
        assertThat(closes(80, 90).why().code()).isEqualTo("closing-time-passed");
        assertThat(closes(90_000, 90).why().code()).isEqualTo("closing-time-too-late");
        closes(120, 90);
        assertThat(begin(90).accepted()).isTrue();
    }

    @Test
    void shouldShowTheLaterTimeAfterABreakOrAnOutageUntilTheClerkSetsItAgain() {
        closes(90, 0);
        begin(0);
        room.clerk(SaleWord.pause());
        room.timeMs = 20 * MINUTE;
        room.clerk(SaleWord.resume());
        assertThat(shown(20)).containsExactly(110L, 111L);

        room.send(Uid.NOBODY, AuctionCommand.goOn()); // The sale's clock was paused for ten minutes.
        assertThat(shown(30)).containsExactly(120L, 121L);
        closes(90, 30);
        assertThat(shown(30)).containsExactly(90L, 91L);
    }

    @Test
    void shouldCloseALateLotWithTheOthersAndLeaveBiddersTheirLastSeconds() {
        closes(90, 0);
        begin(0);
        room.clerk(SaleWord.lots(List.of(lot("3"))));
        assertThat(room.state.lot("3").orElseThrow().standing().endsAtMs()).isEqualTo(91 * MINUTE);

        room.clerk(SaleWord.closes(EIGHT_PM + 1).sentAt(EIGHT_PM));
        assertThat(room.standing().endsAtMs()).isEqualTo(SaleClock.LEFT_MS_MIN);
    }

    @Test
    void shouldGiveOnlyASilentSaleAClosingTime() {
        BiddingRoom timed = BiddingRoom.sale(SaleWay.TIMED, Steps.USUAL, lot("1"));
        assertThat(timed.clerk(SaleWord.closes(EIGHT_PM + MINUTE).sentAt(EIGHT_PM))
                        .why()
                        .code())
                .isEqualTo("silent-sales-only");
    }
}
