package org.gavel.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestRefusal;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerException;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;

/** The cluster, the people and the dice that {@link RandomBidding} and {@link RandomDesk} share in one seeded run. */
final class RandomEvening {
    private static final List<Integer> ROOM = List.of(11, 12, 13);
    private static final long RECONNECT_MS = 3_000;

    final SplittableRandom random;
    final SimulatedCluster cluster;
    final AuctionHouse house;
    final List<GuestView> phones = new ArrayList<>();
    final Set<Integer> blocked = new HashSet<>();
    /** The paddles for which anything has been entered, whether or not somebody holds them. */
    final Set<Integer> entered = new HashSet<>();
    /** The commands that a sale has accepted. */
    final Set<SaleAction> accepted = EnumSet.noneOf(SaleAction.class);

    /** What has been done, for the message of a failure. */
    final List<String> story = new ArrayList<>();

    private final WebEvening evening;
    private final WebModel web;
    private int keys;

    RandomEvening(long seed) {
        random = new SplittableRandom(seed);
        cluster = new SimulatedCluster(seed);
        cluster.lasting().ofEvent("Fair", true).founders(1).start(1).settle();
        evening = new WebEvening(cluster);
        house = new ConfinedClient(evening.clerk.host, evening.clerk.client, "closed");
        List<Uid> node = List.of(cluster.nodes.get(0).uid());
        await(house.changeEvent(
                new EventChange.PutComputer(new Uid(1), Computer.Platform.LINUX, node, Departure.NONE)));
        await(house.changeEvent(new EventChange.SetField(EventField.CURRENCY, "€")));
        web = evening.webNode();
    }

    boolean onceIn(int times) {
        return random.nextInt(times) == 0;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void tell(Object... words) {
        story.add(String.join(" ", Stream.of(words).map(String::valueOf).toList()));
    }

    /** Returns a guest's paddle, or now and then the next one that a check-in would get. */
    int anyPaddle() {
        if (onceIn(25)) {
            return nextPaddle();
        }
        return phones.isEmpty() || onceIn(2) ? anyOf(ROOM) : anyOf(phones).paddle();
    }

    Optional<GuestView> phoneOf(int paddle) {
        return phones.stream().filter(guest -> guest.paddle() == paddle).findFirst();
    }

    GuestView checkIn() {
        GuestView guest = evening.checkIn(web, "Phone-" + ++keys);
        phones.add(guest);
        tell("check-in gets", guest.paddle());
        return guest;
    }

    /** Signs in a guest who has a paddle of the room. */
    void giveAPhoneTo(int paddle) {
        String token = WebEvening.token("room" + paddle);
        await(house.record(ledger().changes().name(paddle, "Room " + paddle), ""));
        await(evening.clerk.client.web().addTokens(List.of(paddle), () -> token));
        cluster.run(1_000);
        phones.add(await(web.guest(token)).orElseThrow());
        tell("paddle", paddle, "gets a phone");
    }

    /** Returns true if the bid was accepted. */
    boolean bidByPhone(GuestView guest, String auctionId, String lot, BidKind kind, long cents) {
        return attempt(() -> web.bid(guest, auctionId, lot, new GuestOffer(kind, cents, 1, false, ""), "key-" + ++keys))
                .filter(answer -> answer.result().equals("accepted"))
                .isPresent();
    }

    /** Cuts the power of the event's only node, and starts it again. */
    void restart() {
        tell("restart");
        unchangedBy("a restart", () -> {
            Runnable onRingChanged = cluster.nodes.get(0).onRingChanged;
            cluster.losePower(cluster.nodes, 100);
            cluster.nodes.get(0).onRingChanged = onRingChanged;
            cluster.settle();
            cluster.run(RECONNECT_MS);
        });
    }

    /** Returns true if the ledger has taken the entry. */
    boolean record(String what, Function<Ledger, Change> change) {
        tell(what);
        return attempt(() -> house.record(change.apply(ledger()), "")).isPresent();
    }

    /** Describes each bill that has anything on it, without names. */
    List<String> bills() {
        return ledger().bills().stream()
                .filter(bill -> bill.totalCents() != 0 || bill.paidCents() != 0)
                .map(bill -> bill.guest().paddles() + " owes " + bill.totalCents() + bill.currency() + ", paid "
                        + bill.paidCents())
                .sorted()
                .toList();
    }

    void unchangedBy(String what, Runnable action) {
        List<String> before = bills();
        action.run();
        assertThat(bills()).as("no bill is changed by %s", what).isEqualTo(before);
    }

    /** Returns the paddle that the next guest who checks in would get. */
    int nextPaddle() {
        return Stream.concat(entered.stream(), phones.stream().map(GuestView::paddle))
                        .reduce(500, Math::max)
                + 1;
    }

    Ledger ledger() {
        return await(house.ledger());
    }

    <T> T await(CompletableFuture<T> answer) {
        return evening.await(answer);
    }

    /** Returns nothing if the product refuses. Any other failure fails the test. */
    <T> Optional<T> attempt(Supplier<CompletableFuture<T>> request) {
        try {
            return Optional.ofNullable(await(request.get()));
        } catch (LedgerException | CompletionException e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            if (cause instanceof LedgerException
                    || cause instanceof RefusedException
                    || cause instanceof GuestRefusal) {
                tell("  refused:", cause.getMessage());
                return Optional.empty();
            }
            throw e;
        }
    }
}
