package org.gavel.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.Erasure;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.context.StoredDoubt;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;

/** Erases names in a cluster with disks, and searches the stored logs for them. */
class EraseNamesTest {
    private static final String[] NAMES = {
        "clara", "mika", "berger", "okafor", "novak", "lindqvist", "5550123", "shortcode"
    };

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder clara = cluster.bidder("clara");
    private final Bidder mika = cluster.bidder("mika");

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private void say(Bidder who, String sale, SaleWord command) {
        assertThat(await(who.client.say(sale, command)).accepted())
                .as(command.type())
                .isTrue();
    }

    /** Sells lot 1 to paddle 13, and lot 2 to mika. */
    private String sell(String name, String holderOf13) {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 100, "EUR", Steps.USUAL);
        String sale =
                await(clara.client.startSale(SaleRequest.of(name, name, terms))).auctionId();
        say(clara, sale, SaleWord.lots(List.of(lot("1"), lot("2"))));
        say(clara, sale, SaleWord.begin());
        say(clara, sale, SaleWord.paddle(13, holderOf13));
        say(clara, sale, SaleWord.bid("1", 50_00, 13));
        say(clara, sale, SaleWord.sold(""));
        say(clara, sale, SaleWord.next(""));
        say(clara, sale, SaleWord.bid("2", 5_00, 14));
        say(mika, sale, SaleWord.bid("2", 20_00, 0));
        return sale;
    }

    private static SaleLot lot(String number) {
        return aLot(number, "Lot " + number).start(1_00).seller("The bakery").build();
    }

    private void finish(String sale) {
        say(clara, sale, SaleWord.sold(""));
        await(clara.client.say(sale, SaleWord.end()));
        cluster.await("free nodes", () -> cluster.auction(sale).freed(), 120_000);
    }

    private static String stored(Running node) {
        StringBuilder text = new StringBuilder();
        for (long group : node.host.storedGroups()) {
            Store.Recovered log = node.host.store().recover(group).orElseThrow();
            text.append(log.snapshot() == null ? "" : new String(log.snapshot(), UTF_8));
            log.entries().forEach(entry -> text.append(new String(entry, UTF_8)));
        }
        return text.toString().toLowerCase(Locale.ROOT);
    }

    private void assertErasedEverywhere() {
        assertThat(cluster.alive()).allSatisfy(node -> {
            assertThat(stored(node)).doesNotContain(NAMES).contains("the bakery");
            assertThat(node.host.storedGroups()).containsExactly(Links.RING_GROUP);
        });
    }

    private static List<String> figures(Ledger ledger) {
        return ledger.bills().stream()
                .map(bill -> bill.guest().paddles() + " " + bill.totalCents() + " " + bill.paidCents())
                .sorted()
                .toList();
    }

    @Test
    void shouldKeepTheBillsAndLeaveNoNameOnAnyDisk() {
        cluster.sellLamp(7, 10_000, mika);
        cluster.bid(mika, "lamp-1", 900_00);
        cluster.run(60_000);
        finish(sell("first", "Anna Berger"));
        finish(sell("second", "ANNA BERGER"));
        String third = sell("third", "Ben Okafor");
        assertThat(cluster.refusal(clara.client.eraseNames())).contains(third + " is still running");
        Running away = cluster.active(third);
        away.host.powerOff();
        cluster.run(20_000);
        finish(third);
        Ledger ledger = await(clara.client.ledger());
        await(clara.client.recordAll(ledger.changes().guestList(List.of(new Changes.Listed(14, "Eva Novak"))), ""));
        await(clara.client.web().setContacts(Map.of(14, GuestContact.parse("0171 5550123", "novak@example.org"))));
        await(clara.client.web().shortCode(14, false, new NewTokens()));
        Ledger before = await(clara.client.record(
                ledger.changes().pay(ledger.guest("Ben Okafor"), PaymentMethod.CASH), "Mrs Lindqvist paid"));
        assertThat(stored(cluster.inm())).contains(NAMES);
        await(mika.client.ledger());

        Erasure erasure = await(clara.client.eraseNames());
        assertThat(erasure.confirmed()).hasSize(6);
        assertThat(await(clara.client.web().contacts())).isEqualTo(GuestContacts.NONE);
        assertErasedEverywhere();
        for (Bidder reader : List.of(clara, mika, cluster.bidder("late"))) {
            Ledger after = await(reader.client.ledger());
            assertThat(figures(after)).isEqualTo(figures(before));
            assertThat(after.guests(13)).hasSize(2);
            assertThat(after.sales().toString()).doesNotContain("GUest");
            assertThat((after.sales() + " " + after.entries()).toLowerCase(Locale.ROOT))
                    .doesNotContain(NAMES);
        }

        cluster.restartWithDisk(away);
        cluster.startNode(0x7777);
        cluster.run(30_000);
        assertThat(cluster.alive()).hasSize(8);
        assertErasedEverywhere();

        cluster.losePower(cluster.alive(), 10_000);
        cluster.settle();
        assertErasedEverywhere();
        assertThat(figures(await(cluster.bidder("next").client.ledger()))).isEqualTo(figures(before));
        finish(sell("fourth", "Anna Berger"));
        assertThat(await(clara.client.eraseNames()).confirmed()).hasSize(8);
        assertErasedEverywhere();
    }

    @Test
    void shouldReportAMemberThatDoesNotConfirm() {
        cluster.start(5).settle();
        finish(sell("first", "Anna Berger"));
        Running away = cluster.alive().stream()
                .filter(node -> node != cluster.inm())
                .findFirst()
                .orElseThrow();
        away.host.powerOff();
        Erasure erasure = await(clara.client.eraseNames());
        assertThat(erasure.unconfirmed())
                .extracting(NodeInfo::name)
                .containsExactly(away.node.self().name());
        cluster.restartWithDisk(away);
        cluster.run(30_000);
        assertErasedEverywhere();
    }

    /** The logs may have bids that were placed after the erasure, and that no other node has. */
    @Test
    void shouldDeleteTheLogsOfANodeWithoutFactsOnlyIfTheyPrecedeTheErasure() {
        cluster.start(5).settle();
        finish(sell("first", "Anna Berger"));
        List<Running> others =
                cluster.alive().stream().filter(node -> node != cluster.inm()).toList();
        others.get(0).host.powerOff();
        await(clara.client.eraseNames());
        others.get(1).host.powerOff();

        for (Running damaged : others.subList(0, 2)) {
            damaged.host.damageFacts();
            cluster.restartWithDisk(damaged);
        }
        cluster.run(30_000);

        assertThat(others.get(0).host.setAsideLogs()).isEmpty();
        assertThat(others.get(1).host.setAsideLogs()).isNotEmpty();
    }

    /** A leader's snapshot brings the erasure, but does not carry it out. */
    @Test
    void shouldDeleteOlderLogsBesideOneThatBeginsAfterTheErasure() {
        cluster.start(5).settle();
        finish(sell("first", "Anna Berger"));
        Running late = follower();
        late.host.powerOff();
        await(clara.client.eraseNames());
        Store.Recovered erased =
                cluster.inm().host.diskContents().recover(Links.RING_GROUP).orElseThrow();
        Store disk = late.host.diskContents();
        disk.copyAside(Links.RING_GROUP);
        disk.storeSnapshot(Links.RING_GROUP, erased.snapshotIndex(), erased.snapshot(), () -> {});
        disk.startOver(empty -> {}, () -> {});

        cluster.restartWithDisk(late);
        cluster.run(30_000);

        assertThat(late.host.setAsideLogs()).isEmpty();
    }

    @Test
    void shouldSetAsideALaterLogThatADoubtfulNodeDoesNotKnow() {
        cluster.start(5).settle();
        finish(sell("first", "Anna Berger"));
        await(clara.client.eraseNames());
        cluster.run(10_000);
        Running doubtful = follower();
        List<Running> all = List.copyOf(cluster.alive());
        all.forEach(node -> node.host.powerOff());
        Store disk = doubtful.host.diskContents();
        disk.storePromise(99, 1, 5, () -> {});
        StoredDoubt.raise(disk, false, () -> {});

        cluster.restartWithDisk(doubtful);
        cluster.run(10_000);
        all.stream().filter(node -> node != doubtful).forEach(cluster::restartWithDisk);
        cluster.run(60_000);

        assertThat(disk.readSetAside()).extracting(Store.KeptLog::group).contains(99L);
    }

    private Running follower() {
        return cluster.alive().stream()
                .filter(node -> node != cluster.inm())
                .findFirst()
                .orElseThrow();
    }
}
