package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.client.event.Protection;
import org.gavel.node.server.recovery.Difference;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.EventSnapshot;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the folder of a computer that was given up with the event that has continued without it. */
class ComparisonTest {
    @TempDir
    Path home;

    private static void charge(EventOnFolders event, String reason) {
        AuctionHouse house = event.client("robin");
        Ledger ledger = event.answer(house.ledger());
        event.answer(house.record(ledger.changes().charge(ledger.guest("47"), reason, 1_000, "€"), ""));
    }

    private static Collection<String> sentences(EventOnFolders event, EventFolder folder)
            throws IOException, MalformedException {
        Difference difference = new Difference(
                Comparison.unusedLogs(folder), event.answer(event.client("").eventSnapshot()));
        return Comparison.describe(difference, event.answer(event.client("").ledger()), AmountNotation.TERMINAL)
                .values();
    }

    @Test
    void shouldMarkOnlyTheMissingEntriesThatMayHaveBeenEnteredAgain() throws IOException, MalformedException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            List<EventOnFolders.Desk> desks = List.of(event.add(), event.add(), event.add());
            AuctionHouse house = event.client("robin");
            event.answer(house.record(event.answer(house.ledger()).changes().name(47, "Noa"), ""));
            charge(event, "Cake");
            EventOnFolders.Desk stale = desks.get(2);
            event.await(
                    "the event is protected", () -> stale.health().protection().kind() == Protection.Kind.PROTECTED);
            stale.stop();
            charge(event, "Cake");
            charge(event, "Raffle");
            charge(event, "Raffle");
            desks.forEach(EventOnFolders.Desk::stop);
            stale.start();
            stale.continueAsOffered();
            charge(event, "Raffle");
            EventFolder givenUp = desks.get(0).folder;
            givenUp.write(givenUp.read().withRole(ComputerRole.DESK));

            assertThat(sentences(event, givenUp))
                    .satisfiesExactly(
                            cake -> assertThat(cake).contains("Cake").doesNotContain(Comparison.REPEATED),
                            raffle -> assertThat(raffle).contains("Raffle").endsWith(Comparison.REPEATED),
                            second -> assertThat(second).contains("Raffle").doesNotContain(Comparison.REPEATED));
        }
    }

    /** Release 0.6 stored the hash of this record's text. */
    private record Bid(
            String auctionId, String title, String lot, String bidder, String kind, long cents, String currency) {
        static String key(String bidder, String kind, long cents) {
            String text = new Bid("fair-1", "Fair", "1", bidder, kind, cents, "€").toString();
            return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
        }
    }

    @Test
    void shouldNotListBidsAgainThatWereDismissedBeforeAnUpgrade() throws IOException, MalformedException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            EventOnFolders.Desk desk = event.add();
            AuctionHouse house = event.client("robin");
            Consumer<SaleWord> say = command -> event.answer(ClerkCommands.require(house, "fair-1", command));
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 600_000, 0, 0, 0, "€", Steps.USUAL);
            event.answer(house.startSale(SaleRequest.of("fair", "Fair", terms)));
            say.accept(SaleWord.lots(
                    List.of(aLot("1", "Quilt").start(30_00).increment(5_00).build())));
            say.accept(SaleWord.paddle(4, "Noa"));
            say.accept(SaleWord.begin());
            EventSnapshot before = event.answer(house.eventSnapshot());
            say.accept(SaleWord.bid("1", 40_00, 4));
            say.accept(SaleWord.bid("1", 50_00, 5));
            say.accept(SaleWord.maximum("1", 90_00, 6));
            say.accept(SaleWord.bid("1", 70_00, 4));
            desk.stop();
            desk.folder.write(desk.folder.read().withRole(ComputerRole.DESK));
            Files.write(
                    desk.folder.comparedFile(),
                    List.of(
                            Bid.key("Noa", "BID", 40_00),
                            Bid.key("paddle 5", "BID", 50_00),
                            Bid.key("", "MAXIMUM", 90_00)));

            Difference difference = new Difference(Comparison.unusedLogs(desk.folder), before);
            Map<String, String> listed = Comparison.describe(difference, Ledger.EMPTY, AmountNotation.TERMINAL);
            listed.keySet().removeAll(Comparison.dismissedKeys(desk.folder, difference));

            assertThat(listed.values()).singleElement().asString().contains("Noa (4) bid", "70");
        }
    }

    /** The new node remembers no erasure, and has also set an empty log aside, from its attempt to return. */
    @Test
    void shouldKeepWhatOnlyARejoiningComputerHasDespiteAnEarlierErasure() throws IOException, MalformedException {
        try (EventOnFolders event = new EventOnFolders(home)) {
            List<EventOnFolders.Desk> desks = List.of(event.add(), event.add());
            EventOnFolders.Desk stale = event.add();
            AuctionHouse house = event.client("robin");
            event.answer(house.eraseNames());
            event.answer(house.record(event.answer(house.ledger()).changes().name(47, "Noa"), ""));
            event.await(
                    "the event is protected", () -> stale.health().protection().kind() == Protection.Kind.PROTECTED);
            stale.stop();
            charge(event, "Raffle");
            desks.forEach(EventOnFolders.Desk::stop);
            stale.start();
            stale.continueAsOffered();
            EventFolder givenUp = desks.get(0).folder;
            desks.get(0).start();
            event.await("it has left", () -> givenUp.read().role() == ComputerRole.DESK);
            desks.get(0).stop();

            givenUp.forgetNodeIdentity();
            givenUp.write(givenUp.read().asNewDesk().withRole(ComputerRole.JOINING));
            event.resume(givenUp);
            event.await("it has rejoined", () -> stale.health().protection().kind() == Protection.Kind.TWO_COMPUTERS);
            event.run(10_000);

            assertThat(sentences(event, givenUp)).singleElement().asString().contains("Raffle");
            assertThat(LocalCopy.beforeRemoval(givenUp).isRingWhole()).isTrue();
        }
    }
}
