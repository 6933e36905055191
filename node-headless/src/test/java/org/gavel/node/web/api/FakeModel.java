package org.gavel.node.web.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.BidAnswer;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.GuestOffer;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.LotHistory;
import org.gavel.node.web.view.LotVersions;
import org.gavel.node.web.view.LotView;
import org.gavel.node.web.view.NewsItem;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryLine.Person;
import org.gavel.protocol.auction.HistoryPage;
import org.gavel.protocol.auction.HistoryQuery;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.PaymentNote;
import org.gavel.protocol.web.ShortCode;

/** Stands in for a cluster with one guest, and with a value in every optional field. */
final class FakeModel implements WebModel {
    static final String SALE = "evening-1";
    static final String TOKEN = "a".repeat(43);
    static final ShortCode CODE = new ShortCode("K7PQ2M01");
    static final GuestView GUEST = new GuestView(new Uid(7), 501, "Anna", false);
    /** The seq at which the lots were listed. */
    static final long LIST_SEQ = 10;

    final List<GuestOffer> offers = new CopyOnWriteArrayList<>();
    volatile EventView event = new EventView(
            "first",
            true,
            List.of("http://127.0.0.1:8080"),
            List.of(),
            Set.of(),
            new EventView.Welcome("Gala", ContactRequest.NONE, false, Locale.GERMANY, ""));
    volatile List<SaleView> sales = List.of(sale(SALE, 3));
    volatile List<String> awaitedSales = List.of();
    volatile long maximumCents = 50_00;
    /** If this is set, it replaces the usual account. */
    volatile Account account;
    /** If this is set, bids, check-ins and unknown tokens fail with it. */
    volatile RuntimeException failure;
    /** If this is set, they get no answer at all. */
    volatile boolean silent;
    /** Stands for what the client's thread does just before an account is read. */
    volatile Runnable beforeAccount = () -> {};

    private volatile List<NewsItem> news = List.of();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    static SaleView sale(String saleId, int lotCount) {
        List<LotView> lots = IntStream.rangeClosed(1, lotCount)
                .mapToObj(number -> lot("" + number, 10_00, LIST_SEQ))
                .toList();
        return sale(saleId, LIST_SEQ, LotVersions.of(lots));
    }

    static SaleView sale(String saleId, long seq, LotVersions lots) {
        return sale(saleId, seq, lots, new SaleView.Clock(0, true, 0));
    }

    static SaleView sale(String saleId, long seq, LotVersions lots, SaleView.Clock clock) {
        return new SaleView(
                saleId, "Evening", "silent", "running", seq, clock, true, 0, "EUR", 2, true, 1L, LIST_SEQ, lots);
    }

    static LotView lot(String number, long priceCents, long seq) {
        return new LotView(
                number,
                new LotView.Text(
                        LotTexts.of("Lamp <b>\n" + number, "Brass")
                                .with(LotField.SELLER, "Ben")
                                .with(LotField.CATEGORY, "Home"),
                        "f".repeat(32)),
                new LotView.Status(
                        "open",
                        priceCents,
                        priceCents + 1_00,
                        1,
                        501,
                        0,
                        9,
                        0,
                        99_00,
                        true,
                        "Anna",
                        90_00L,
                        new LotView.FixedPrice(10_00, 1, 9),
                        null),
                new LotView.Correction(true, 70_00, false, 7),
                seq,
                LIST_SEQ);
    }

    /** Sets a lot's price in one of the sales, at the next seq. */
    void raise(int saleIndex, String lot, long priceCents) {
        SaleView before = sales.get(saleIndex);
        long seq = before.seq() + 1;
        List<SaleView> changed = new ArrayList<>(sales);
        changed.set(saleIndex, sale(before.saleId(), seq, before.lots().with(lot(lot, priceCents, seq))));
        sales = changed;
        listeners.forEach(listener -> listener.onSale(before, changed.get(saleIndex)));
    }

    void setEvent(EventView changed) {
        event = changed;
        listeners.forEach(Listener::onEvent);
    }

    private <T> CompletableFuture<T> answer(T value) {
        if (silent) {
            return new CompletableFuture<>();
        }
        return failure == null ? CompletableFuture.completedFuture(value) : CompletableFuture.failedFuture(failure);
    }

    @Override
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public EventView event() {
        return event;
    }

    @Override
    public List<String> awaitedSales() {
        return awaitedSales;
    }

    @Override
    public List<SaleView> sales() {
        return sales;
    }

    @Override
    public Optional<SaleView> sale(String saleId) {
        return sales.stream().filter(sale -> sale.saleId().equals(saleId)).findFirst();
    }

    @Override
    public CompletableFuture<Optional<SaleView>> findSale(String saleId) {
        return CompletableFuture.completedFuture(sale(saleId));
    }

    @Override
    public long timeMs(SaleView sale) {
        return sale.clock().timeMs();
    }

    @Override
    public CompletableFuture<Optional<GuestView>> guest(String token) {
        return token.equals(TOKEN) ? CompletableFuture.completedFuture(Optional.of(GUEST)) : answer(Optional.empty());
    }

    @Override
    public boolean isNameInUse(String name, String token) {
        return false;
    }

    @Override
    public CompletableFuture<GuestView> checkIn(String name, String token, GuestContact contact) {
        return answer(GUEST);
    }

    @Override
    public CompletableFuture<Optional<GuestView>> signIn(int paddle, ShortCode code, String token) {
        return answer(Optional.of(GUEST).filter(guest -> code.equals(CODE)));
    }

    @Override
    public CompletableFuture<Void> revoke(String token, boolean wholePaddle) {
        return answer(null);
    }

    @Override
    public CompletableFuture<Optional<ShortCode>> shortCode(String token, ShortCode proposed) {
        return answer(Optional.of(CODE));
    }

    @Override
    public CompletableFuture<BidAnswer> bid(GuestView guest, String saleId, String lot, GuestOffer offer, String key) {
        offers.add(offer);
        return answer(new BidAnswer("rejected", 11, 10_00, 11_00, "too low", "bid-too-low", true, 50_00L, false));
    }

    /** Replaces the news of the guest with this paddle. */
    void setNews(int paddle, NewsItem... items) {
        news = List.of(items);
        listeners.forEach(listener -> listener.onAccount(paddle));
    }

    @Override
    public List<NewsItem> news(GuestView guest) {
        return news;
    }

    @Override
    public Account account(GuestView guest) {
        beforeAccount.run();
        if (account != null) {
            return account;
        }
        Account.OwnBill bill = new Account.OwnBill(
                "EUR",
                2,
                List.of(new Account.Purchase(SALE, "2", "Lamp", 10_00, 1_00, "f".repeat(32), "2")),
                List.of(new Account.Extra("Raffle", 5_00)),
                10_00,
                1_00,
                5_00,
                16_00,
                0,
                16_00);
        List<Account.OwnLot> lots = List.of(new Account.OwnLot(SALE, "1", maximumCents, 2));
        List<Account.LotId> cancelled = List.of(new Account.LotId("earlier-1", "3"));
        return new Account(
                guest.paddle(),
                guest.name(),
                false,
                lots,
                List.of(bill),
                List.of(23, guest.paddle()),
                cancelled,
                true,
                PaymentNote.of("See https://example.org", 501));
    }

    @Override
    public CompletableFuture<LotHistory> history(String saleId, String lot, Uid guest) {
        HistoryQuery query = HistoryQuery.of(saleId, lot).seenBy(guest);
        HistoryPage shared = page(
                query,
                line(guest, HistoryLine.Kind.BID, HistoryLine.Source.MAXIMUM, false),
                line(guest, HistoryLine.Kind.PURCHASE, HistoryLine.Source.CLERK, true));
        HistoryPage own = page(
                query,
                line(guest, HistoryLine.Kind.REFUSED_BID, HistoryLine.Source.PHONE, false),
                line(guest, HistoryLine.Kind.BID, HistoryLine.Source.MAXIMUM, true));
        return CompletableFuture.completedFuture(new LotHistory(shared, guest.isNobody() ? null : own, seq -> 5));
    }

    private static HistoryPage page(HistoryQuery query, HistoryLine... lines) {
        return new HistoryPage(
                query, List.of(lines), false, 1, 0, 0, 0, HistoryPage.Status.RUNNING, OptionalLong.empty());
    }

    private static HistoryLine line(Uid guest, HistoryLine.Kind kind, HistoryLine.Source source, boolean struck) {
        return new HistoryLine(
                1,
                OptionalLong.of(7),
                "1",
                kind,
                source,
                new Person(guest, "Anna", 501),
                Person.NOBODY,
                10_00,
                2,
                struck,
                ReasonCode.ALREADY_CLOSED.with());
    }
}
