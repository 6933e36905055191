package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.server.WebEvening.SALE;

import java.util.List;
import java.util.function.Function;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that every reader of a history finds the ledger's corrections in it. */
class CorrectionsInHistoryTest {
    private static final HistoryQuery LOT = HistoryQuery.of(SALE, "1");

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1));
    private final WebEvening evening = new WebEvening(cluster);
    private final AuctionClient desk = evening.clerk.client;
    private WebModel web;
    private GuestView anna;

    @BeforeEach
    void sellOverAnnasBid() {
        cluster.start(7).settle();
        web = evening.webNode();
        anna = evening.checkIn(web, "Anna");
        evening.beginSale(3);
        evening.bid(web, anna, "1", 35_00, "a");
        evening.say(SaleWord.bid("1", 50_00, 7));
        evening.say(SaleWord.closeLots("1"));
    }

    private LedgerEntry record(Function<Changes, Change> change) {
        cluster.run(100); // The hammer is an entry of its own, which follows the clerk's command.
        List<LedgerEntry> entries = evening.await(
                        desk.record(change.apply(evening.await(desk.ledger()).changes()), "Tom has left"))
                .entries();
        cluster.run(100);
        return entries.get(entries.size() - 1);
    }

    private HistoryPage read(HistoryQuery query) {
        return evening.await(desk.histories().all(query));
    }

    private static List<String> words(HistoryPage page) {
        return page.lines().stream()
                .filter(line -> line.lot().equals("1"))
                .map(line -> line.kind().word() + " " + line.bidder().paddle() + " " + line.amountCents() / 100
                        + (line.struck() ? " struck" : ""))
                .filter(line -> line.matches("(sold|corrected|voided) .*"))
                .toList();
    }

    @Test
    void shouldShowTheReasonAndTheAuthorOnlyToTheStaff() {
        evening.say(SaleWord.closeDesk());
        evening.await(web.history(SALE, "1", anna.uid()));
        LedgerEntry entry = record(changes -> changes.sellToRunnerUp(SALE, "1"));
        cluster.await(
                "the result on the phone",
                () -> web.sale(SALE).orElseThrow().lots().get(0).correction() != null,
                10_000);

        List<HistoryLine> ofStaff = read(LOT).lines();
        HistoryLine full = ofStaff.get(ofStaff.size() - 1);
        assertThat(full.reason().text()).isEqualTo("Tom has left");
        assertThat(full.author().name()).isEqualTo("clara");
        List<HistoryLine> ofStranger = evening.await(
                        cluster.bidder("other").client.histories().all(LOT))
                .lines();
        HistoryLine onPhone =
                evening.await(web.history(SALE, "1", anna.uid())).lines().get(0);
        for (HistoryLine line : List.of(onPhone, ofStranger.get(ofStranger.size() - 1))) {
            assertThat(line.kind().word()).isEqualTo("corrected");
            assertThat(line.bidder().label()).isEqualTo("Anna (501)");
            assertThat(line.amountCents()).isEqualTo(35_00);
            assertThat(line.atMs()).hasValue(entry.atMs());
            assertThat(line.author()).isEqualTo(HistoryLine.Person.NOBODY);
            assertThat(line.reason().text()).isEmpty();
        }
    }

    @Test
    void shouldReachAReaderWhoFollowsAlsoAfterTheEnd() {
        HistoryPage known = read(LOT);
        record(changes -> changes.correct(SALE, "1", 13, null, 130_00L));
        known = evening.await(desk.histories().follow(known));
        assertThat(words(known)).containsExactly("sold 7 50", "corrected 13 130");

        evening.say(SaleWord.closeLots(""));
        cluster.run(10_000);
        LedgerEntry typo = record(changes -> changes.correct(SALE, "1", null, null, 310_00L));
        known = evening.await(desk.histories().follow(known));
        record(changes -> changes.reverse(typo.number()));
        known = evening.await(desk.histories().follow(known));
        assertThat(words(known)).endsWith("corrected 13 310 struck");

        record(changes -> changes.voidSale(SALE, "1"));
        known = evening.await(desk.histories().follow(known));
        known = evening.await(desk.histories().follow(known));
        assertThat(words(known))
                .containsExactly("sold 7 50", "corrected 13 130", "corrected 13 310 struck", "voided 13 130");
    }

    @Test
    void shouldPutEachCorrectionOnceAfterItsOwnHammerWhateverThePages() {
        record(changes -> changes.voidSale(SALE, "1"));
        evening.say(SaleWord.reoffer("1", ""));
        evening.say(SaleWord.bid("1", 50_00, 7));
        evening.say(SaleWord.closeLots("1"));
        record(changes -> changes.correct(SALE, "1", 8, null, null));
        evening.say(SaleWord.bid("3", 20_00, 9));

        HistoryQuery sale = HistoryQuery.of(SALE, "");
        HistoryPage paged = evening.await(desk.histories().page(sale.limitedTo(1)));
        while (paged.hasEarlier()) {
            paged = evening.await(desk.histories().withEarlier(paged));
        }

        assertThat(paged.lines()).isEqualTo(read(sale).lines());
        assertThat(words(paged))
                .map(line -> line.replace(" struck", ""))
                .containsExactly("sold 7 50", "voided 7 50", "sold 7 50", "corrected 8 50");
    }
}
