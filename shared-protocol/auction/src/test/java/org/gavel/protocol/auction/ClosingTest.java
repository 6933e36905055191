package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.BiddingRoom.lot;

import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that nothing between a clerk's close and the clock's entry for a lot changes its result. */
class ClosingTest {
    @ParameterizedTest
    @CsvSource({"SILENT, ''", "SILENT, 1", "TIMED, ''", "TIMED, 1"})
    void shouldKeepALotClosedWhateverComesBeforeItsResult(SaleWay way, String closed) {
        BiddingRoom room = BiddingRoom.sale(way, Steps.USUAL, lot("1", 5_00, 1_00, 0, 0), lot("2", 5_00, 1_00, 0, 0));
        room.play("A bid 5; B bid 6");
        room.timeMs = 1_000;
        room.clerk(SaleWord.closeLots(closed));

        for (SaleWord command : List.of(
                SaleWord.pause(),
                SaleWord.moveEnd("", 60_000),
                SaleWord.resume(),
                SaleWord.moveEnd("1", 60_000),
                SaleWord.undo("1", ""),
                SaleWord.withdraw("1", ""),
                SaleWord.lots(List.of(lot("1", 9_00, 1_00, 0, 0))))) {
            room.timeMs += 10;
            room.clerk(command);
            room.send(Uid.NOBODY, AuctionCommand.goOn());
            assertThat(room.play("C bid 50").accepted()).as(command.type()).isFalse();
        }

        assertThat(room.tick(room.timeMs).type()).isEqualTo("sold");
        assertThat(room.winning()).isEqualTo("B 6");
    }
}
