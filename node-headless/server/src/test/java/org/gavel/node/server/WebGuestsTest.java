package org.gavel.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.server.SimulatedCluster.Bidder;
import org.gavel.node.server.SimulatedCluster.Running;
import org.gavel.node.server.state.RingState;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.client.relay.AuctionRelay;
import org.gavel.protocol.client.relay.RelayListener;
import org.gavel.protocol.client.requests.WebCalls;
import org.gavel.protocol.host.Store;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.testing.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the web directory through clients of a simulated cluster with disks. */
class WebGuestsTest {
    private static final String PICTURE = "0123456789abcdef0123456789abcdef";

    private final SimulatedCluster cluster = new SimulatedCluster(TestSeed.or(1)).lasting();
    private final Bidder clerk = cluster.bidder("clara");
    private final WebCalls web = cluster.bidder("web").client.web();

    private <T> T await(CompletableFuture<T> answer) {
        return cluster.await("an answer", answer, 30_000);
    }

    private static String token(int number) {
        return "token-of-the-guest-number-" + number;
    }

    private WebDirectory directory() {
        return await(web.currentDirectory());
    }

    private List<SignIn> printCards(List<Integer> paddles) {
        return await(clerk.client.web().addTokens(paddles, new NewTokens()));
    }

    private String openSale() {
        SaleTerms terms = new SaleTerms(SaleWay.LIVE, 60_000, 1_000, 5_000, 0, "", Steps.USUAL);
        String sale = await(clerk.client.startSale(SaleRequest.of("fair", "Fair", terms)))
                .auctionId();
        List<SaleLot> lots = Stream.of("1", "2")
                .map(lot -> aLot(lot, "Lot " + lot).start(1_00).build())
                .toList();
        await(clerk.client.say(sale, SaleWord.lots(lots)));
        await(clerk.client.say(sale, SaleWord.begin()));
        return sale;
    }

    @Test
    void shouldGiveEachTokenOnePaddleAndEachGuestOneBill() {
        cluster.start(3).settle();
        WebGuest first = await(web.checkIn("  An\u202ena ", token(1), GuestContact.NONE));
        WebGuest second = await(web.checkIn("Anna", token(2), GuestContact.NONE));
        assertThat(List.of(first.paddle(), second.paddle())).containsExactly(501, 502);
        assertThat(first.name()).isEqualTo("Anna");
        assertThat(await(cluster.bidder("other").client.web().checkIn("Ann", token(1), GuestContact.NONE)))
                .isEqualTo(first);
        assertThat(directory().guestOfToken(token(2))).hasValue(second);
        assertThat(directory().guestOfToken(Tokens.hash(token(2)))).isEmpty();
        assertThat(cluster.state().snapshot()).asString().doesNotContain(token(1));

        Ledger ledger = await(clerk.client.ledger());
        assertThat(ledger.guests()).extracting(Guest::label).containsExactly("Anna (501)", "Anna (502)");
        ledger = await(clerk.client.record(ledger.changes().charge(ledger.guest("502"), "Dinner", 20_00, "EUR"), ""));
        assertThat(ledger.billsOf(first.uid())).isEmpty();
        assertThat(ledger.billsOf(second.uid())).hasSize(1);
    }

    @Test
    void shouldRefuseWhatIsNotANameOrNotAToken() {
        cluster.start(3).settle();
        Map.of(
                        " \u200b\u3164",
                        "the name is empty",
                        "An\u001b[2Jna",
                        "cannot be shown",
                        "x".repeat(41),
                        "at most 40 characters",
                        "Paddle 13",
                        "mistaken for a paddle",
                        "13",
                        "mistaken for a paddle")
                .forEach((name, reason) -> assertThat(cluster.refusal(web.checkIn(name, token(1), GuestContact.NONE)))
                        .contains(reason));
        assertThat(cluster.refusal(web.checkIn("Anna", "short", GuestContact.NONE)))
                .contains("a token must be");
        assertThat(directory().guests()).isEmpty();
    }

    /** The manager crashes before, while and after it replicates the check-ins, which two web nodes both send. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 6, 9})
    void shouldCheckEachGuestInOnceAcrossAFailover(int crashAfterMs) {
        cluster.start(4).settle();
        cluster.run(1_000);
        WebCalls other = cluster.bidder("other").client.web();
        List<CompletableFuture<WebGuest>> answers = new ArrayList<>();
        List<CompletableFuture<WebGuest>> repeats = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            answers.add(web.checkIn("Guest " + i, token(i), GuestContact.NONE));
            repeats.add(other.checkIn("Guest " + i, token(i), GuestContact.NONE));
        }
        cluster.run(crashAfterMs);
        cluster.loseTheInm();

        List<WebGuest> guests = answers.stream().map(this::await).toList();
        assertThat(repeats.stream().map(this::await)).isEqualTo(guests);
        assertThat(directory().guests()).containsExactlyInAnyOrderElementsOf(guests);
        assertThat(directory().guests())
                .extracting(WebGuest::paddle)
                .isEqualTo(IntStream.rangeClosed(501, 520).boxed().toList());
    }

    @Test
    void shouldShowTheClerksNameUntilItIsReversed() {
        cluster.start(3).settle();
        await(web.checkIn("Ana", token(1), GuestContact.NONE));
        Ledger ledger = await(clerk.client.ledger());
        ledger = await(clerk.client.record(ledger.changes().name(501, "Anna"), ""));
        assertThat(directory().guest(501).orElseThrow().name()).isEqualTo("Anna");

        ledger = await(clerk.client.record(ledger.changes().reverse(1), ""));
        assertThat(directory().guest(501).orElseThrow().name()).isEqualTo("Ana");
        assertThat(ledger.guest("501").name()).isEqualTo("Ana");
    }

    @Test
    void shouldKeepPhonesSignedInWhenCardsArePrintedAgain() {
        cluster.start(5).settle();
        await(clerk.client.say(openSale(), SaleWord.paddle(13, "Eva")));
        await(web.checkIn("Anna", token(1), GuestContact.NONE));
        List<Integer> paddles = IntStream.rangeClosed(1, 510).boxed().toList();
        List<SignIn> first = printCards(paddles);
        List<SignIn> second = printCards(paddles);

        WebDirectory directory = directory();
        assertThat(List.of(first, second)).allSatisfy(cards -> assertThat(cards)
                .hasSize(501)
                .allMatch(card -> directory.guestOfToken(card.token()).equals(directory.guest(card.paddle()))));
        assertThat(directory.guestOfToken(token(1)).orElseThrow().paddle()).isEqualTo(501);
        WebGuest eva = directory.guest(13).orElseThrow();
        assertThat(eva.name()).isEqualTo("Eva");
        Ledger ledger = await(clerk.client.ledger());
        assertThat(ledger.guests()).extracting(Guest::label).containsExactly("Anna (501)", "Eva (13)");
        assertThat(ledger.guestWithId(eva.uid())).hasValue(ledger.guest("13"));
        assertThat(ledger.entries()).hasSize(1);
        assertThat(cluster.refusal(clerk.client.web().addTokens(List.of(777), new NewTokens())))
                .contains("paddle 777 cannot sign in");

        await(clerk.client.web().signOut(13));
        assertThat(directory().guestOfToken(first.get(12).token())).isEmpty();
        assertThat(directory().guestOfToken(first.get(13).token())).isPresent();
    }

    @Test
    void shouldRevokeAllTokensOfAPaddleButSpareItsShortCodeAndLaterSignIns() {
        SimulatedCluster hall = new SimulatedCluster(TestSeed.or(1)).lasting();
        hall.start(3).settle();
        WebCalls phone = hall.bidder("web").client.web();
        ShortCode code = ShortCode.from(new NewTokens().get());
        WebGuest anna = hall.await("the check-in", phone.checkIn("Anna", token(1), GuestContact.NONE), 30_000);
        WebGuest ben = hall.await("another check-in", phone.checkIn("Ben", token(9), GuestContact.NONE), 30_000);
        hall.await("the short code", phone.ownShortCode(token(1), code), 30_000);
        hall.await("the sign-in", phone.signIn(anna.paddle(), code, token(2)), 30_000);

        hall.await("the sign-out", phone.revokeToken(token(2), true), 30_000);
        hall.await("a later sign-in", phone.signIn(anna.paddle(), code, token(3)), 30_000);
        hall.await("a repeat", phone.revokeToken(token(2), true), 30_000);
        hall.losePower(hall.alive(), 10_000);
        hall.settle();

        assertThat(hall.refusal(phone.checkIn("Anna", token(1), GuestContact.NONE)))
                .contains("revoked");
        assertThat(hall.await("the directory", phone.currentDirectory(), 30_000).guests())
                .containsExactlyInAnyOrder(anna.withTokenHashes(List.of(Tokens.hash(token(3)))), ben);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldKeepATokenRevokedThroughLossAFailoverAndADelayedSignIn(long seed) {
        SimulatedCluster lossy = new SimulatedCluster(TestSeed.or(seed)).lasting();
        lossy.start(5).settle();
        WebCalls phone = lossy.bidder("web").client.web();
        ShortCode code = ShortCode.from(new NewTokens().get());
        WebGuest anna = lossy.await("the check-in", phone.checkIn("Anna", token(1), GuestContact.NONE), 30_000);
        lossy.await("the short code", phone.ownShortCode(token(1), code), 30_000);
        lossy.await("the sign-in", phone.signIn(anna.paddle(), code, token(2)), 30_000);
        lossy.net.faults(Faults.NONE.withLoss(10).withDuplicates(5).withReordering(10));

        Running manager = lossy.inm();
        CompletableFuture<Void> known = phone.revokeToken(token(2), false);
        lossy.run(seed - 1);
        manager.host.crash();
        lossy.await("the revocation of a known token", known, 60_000);
        lossy.await("the revocation of a token that is still on its way", phone.revokeToken(token(3), false), 60_000);
        lossy.net.faults(Faults.NONE);
        lossy.losePower(lossy.alive(), 10_000);
        lossy.settle();

        assertThat(lossy.refusal(phone.signIn(anna.paddle(), code, token(2)))).contains("revoked");
        assertThat(lossy.refusal(phone.checkIn("Anna", token(3), GuestContact.NONE)))
                .contains("revoked");
        assertThat(lossy.await("the directory", phone.currentDirectory(), 30_000)
                        .guests())
                .containsExactly(anna);
        RingState restored = new RingState();
        assertThatNoException().isThrownBy(() -> restored.restore(lossy.state().snapshot()));
        assertThat(restored.snapshot()).asString().contains(Tokens.hash(token(3)));
    }

    private void bidByPhone(String auctionId, WebGuest guest, long cents) {
        long group = cluster.auction(auctionId).assignment().group();
        AuctionRelay relay = cluster.bidder("relay").client.relay(auctionId, group, new RelayListener() {});
        RelayedBid bid = new RelayedBid(guest.uid(), guest.name(), guest.paddle(), cents, BidKind.BID, "1", cents, 1);
        assertThat(await(relay.bid(bid)).reason()).isNullOrEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPutAllBidsOfARoomPaddleOnOneBill(boolean isNamedLater) {
        cluster.start(9).settle();
        String card = printCards(List.of(13)).get(0).token();
        WebGuest guest = directory().guestOfToken(card).orElseThrow();
        String sale = openSale();
        String auction = cluster.startAuction(clerk, "lamp", 10_000).auctionId();
        bidByPhone(auction, guest, 40_00);
        bidByPhone(sale, guest, 5_00);
        await(clerk.client.say(sale, SaleWord.sold("")));
        if (isNamedLater) {
            await(clerk.client.say(sale, SaleWord.paddle(13, "Eva")));
        }
        await(clerk.client.say(sale, SaleWord.next("")));
        await(clerk.client.say(sale, SaleWord.bid("2", 7_00, 13)));
        await(clerk.client.say(sale, SaleWord.sold("")));
        cluster.await("the end", () -> cluster.auction(auction).stage().isOver(), 60_000);

        Ledger ledger = await(clerk.client.ledger());
        assertThat(ledger.guests()).extracting(Guest::label).containsExactly(isNamedLater ? "Eva (13)" : "paddle 13");
        assertThat(ledger.billsOf(guest.uid())).extracting(Bill::totalCents).containsExactly(52_00L);
    }

    @Test
    void shouldLetOnlyClerksBlockGuestsOnceTheDeskIsClosed() {
        cluster.start(5).settle();
        await(clerk.client.say(openSale(), SaleWord.closeDesk()));
        await(web.checkIn("Anna", token(1), GuestContact.NONE));
        assertThat(cluster.refusal(web.block(501, true))).contains("the desk is closed");
        assertThat(cluster.refusal(clerk.client.web().block(502, true))).contains("no guest has checked in");

        await(clerk.client.web().block(501, true));
        await(clerk.client.web().block(13, true));
        assertThat(await(web.checkIn("Anna", token(1), GuestContact.NONE)).blocked())
                .isTrue();
        Ledger ledger = await(clerk.client.ledger());
        assertThat(ledger.guests()).hasSize(2).allMatch(ledger::isBlocked);

        await(clerk.client.web().block(501, false));
        assertThat(directory().guests()).extracting(WebGuest::blocked).containsExactly(true, false);
    }

    @Test
    void shouldListAnAddressOnlyWhileItsNodeIsAMember() {
        cluster.start(4).settle();
        Running older = cluster.nodes.get(1);
        Running younger = cluster.nodes.get(0);
        await(web.announce(older.uid(), "http://10.0.0.2:80"));
        await(web.announce(younger.uid(), "http://10.0.0.1:80"));
        WebDirectory before = directory();
        await(web.announce(older.uid(), "http://10.0.0.2:80"));
        assertThat(await(web.directory())).isSameAs(before);
        assertThat(before.urls()).containsExactly("http://10.0.0.1:80", "http://10.0.0.2:80");
        assertThat(cluster.refusal(web.announce(older.uid(), "javascript:x"))).contains("http://HOST:PORT");

        older.host.crash();
        cluster.settle();
        assertThat(directory().urls()).containsExactly("http://10.0.0.1:80");
        cluster.restartWithDisk(older);
        await(web.announce(older.uid(), "http://10.0.0.2:80"));
        assertThat(directory().urls()).containsExactly("http://10.0.0.1:80", "http://10.0.0.2:80");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDropTheAddressOfANodeThatRestartsWithoutThePage(boolean isManager) {
        cluster.start(3).settle();
        for (int i = 0; i < 3; i++) {
            await(web.announce(cluster.nodes.get(i).uid(), "http://10.0.0.1:8" + i));
        }
        cluster.losePower(cluster.alive(), 10_000);
        cluster.settle();
        Running plain = cluster.alive().stream()
                .filter(one -> one.node.isManager() == isManager)
                .findFirst()
                .orElseThrow();
        plain.servesPhones = false;
        cluster.run(3_000);

        assertThat(directory().addresses()).hasSize(2).noneMatch(one -> one.node()
                .equals(plain.uid()));
    }

    @Test
    void shouldMergeAndRemovePictures() {
        cluster.start(3).settle();
        cluster.run(1_000);
        await(clerk.client.web().setPictures("lamp", Map.of("1", PICTURE)));
        await(clerk.client.web().setPictures("globe", Map.of("1", "f".repeat(32))));
        assertThat(directory().pictureIds()).hasSize(2);
        await(clerk.client.web().setPictures("globe", Map.of("1", "")));
        assertThat(directory().pictureIds()).containsExactly(PICTURE);
        assertThat(directory().pictures("lamp")).isEqualTo(Map.of("1", PICTURE));
        assertThat(cluster.refusal(web.setPictures("nothing", Map.of("1", PICTURE))))
                .contains("no sale or item 'nothing'");
        assertThat(cluster.refusal(web.setPictures("lamp", Map.of("1", "../x"))))
                .contains("hex digits");
    }

    @Test
    void shouldServeTheDirectoryWithoutAQuorum() {
        cluster.start(3).settle();
        WebGuest anna = await(web.checkIn("Anna", token(1), GuestContact.NONE));
        cluster.run(3_000);
        cluster.nodes.subList(1, 3).forEach(node -> node.host.powerOff());
        cluster.run(20_000);

        WebCalls late = cluster.bidder("late").client.web();
        assertThat(await(late.directory()).guests()).containsExactly(anna);
        assertThat(await(late.currentDirectory()).guests()).containsExactly(anna);
    }

    @Test
    void shouldKeepGuestsThroughAPowerCutAndEraseTheirNamesAndTokens() {
        cluster.start(3).settle();
        WebGuest anna = await(web.checkIn("Anna Berger", token(1), GuestContact.NONE));
        cluster.losePower(cluster.alive(), 10_000);
        cluster.settle();
        assertThat(directory().guests()).containsExactly(anna);

        assertThat(await(clerk.client.eraseNames()).confirmed()).hasSize(3);
        assertThat(directory().guests()).containsExactly(new WebGuest(anna.uid(), 501, "Guest A", false, List.of()));
        assertThat(await(clerk.client.ledger()).guest("501").name()).isEqualTo("Guest A");
        assertThat(cluster.alive()).allSatisfy(node -> {
            Store.Recovered log = node.host.store().recover(Links.RING_GROUP).orElseThrow();
            StringBuilder stored = new StringBuilder(new String(log.snapshot(), UTF_8));
            log.entries().forEach(entry -> stored.append(new String(entry, UTF_8)));
            assertThat(stored).contains("Guest A").doesNotContain("Berger", Tokens.hash(token(1)));
        });
    }
}
