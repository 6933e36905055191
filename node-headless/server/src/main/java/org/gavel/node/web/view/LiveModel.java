package org.gavel.node.web.view;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gavel.node.client.ConfinedClient;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;

/** The {@link WebModel} of a real cluster. It hands every request to the client's thread. */
public final class LiveModel implements WebModel {
    private final ConfinedClient house;
    private final AuctionClient client;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final ClusterFollower follower;
    private final AtomicBoolean ringChanged = new AtomicBoolean();

    private LiveModel(ConfinedClient house) {
        this.house = house;
        client = house.client();
        follower = new ClusterFollower(client, listeners);
    }

    /** Starts to follow the client's cluster, until the client is closed. */
    public static LiveModel start(ConfinedClient house) {
        LiveModel model = new LiveModel(house);
        house.onClientThread(client -> model.follower.start());
        return model;
    }

    /** Reports a change of the ring, from any thread. After the first call, the model polls rarely between changes. */
    public void onRingChanged() {
        if (!ringChanged.getAndSet(true)) {
            house.withClient(own -> {
                        ringChanged.set(false);
                        follower.onRingChanged();
                        return CompletableFuture.completedFuture(null);
                    })
                    .exceptionally(refused -> ringChanged.getAndSet(false));
        }
    }

    /** Returns the latest directory that this node has read. */
    public WebDirectory directory() {
        return follower.directory();
    }

    @Override
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public EventView event() {
        return follower.event();
    }

    @Override
    public List<String> awaitedSales() {
        return follower.awaitedSales();
    }

    @Override
    public List<SaleView> sales() {
        return follower.sales().stream().map(FollowedSale::view).toList();
    }

    @Override
    public Optional<SaleView> sale(String saleId) {
        return follower.sales().stream()
                .map(FollowedSale::view)
                .filter(sale -> sale.saleId().equals(saleId))
                .findFirst();
    }

    @Override
    public CompletableFuture<Optional<SaleView>> findSale(String saleId) {
        Optional<SaleView> known = sale(saleId);
        return known.isPresent()
                ? CompletableFuture.completedFuture(known)
                : call(() -> follower.find(saleId).thenApply(found -> found.map(FollowedSale::view)));
    }

    @Override
    public long timeMs(SaleView sale) {
        return sale.clock().at(client.host().readClockMs());
    }

    @Override
    public CompletableFuture<Optional<GuestView>> guest(String token) {
        Optional<GuestView> known = guest(follower.directory(), token);
        return known.isPresent()
                ? CompletableFuture.completedFuture(known)
                : call(() -> follower.refreshDirectory().thenApply(directory -> guest(directory, token)));
    }

    private static Optional<GuestView> guest(WebDirectory directory, String token) {
        return directory.guestOfToken(token).map(LiveModel::view);
    }

    private static GuestView view(WebGuest guest) {
        return new GuestView(guest.uid(), guest.paddle(), guest.name(), guest.blocked());
    }

    @Override
    public boolean isNameInUse(String name, String token) {
        WebDirectory directory = follower.directory();
        return directory.guestOfToken(token).isEmpty()
                && (follower.listedNames().mayInclude(name)
                        || directory.guests().stream().anyMatch(guest -> Names.isSame(guest.name(), name)));
    }

    @Override
    public CompletableFuture<GuestView> checkIn(String name, String token, GuestContact contact) {
        return call(() -> client.web()
                .checkIn(name, token, contact)
                .thenApply(LiveModel::view)
                .exceptionallyCompose(this::explainCheckIn));
    }

    /** Check-in may have closed since this node last read the directory. */
    private CompletableFuture<GuestView> explainCheckIn(Throwable failure) {
        if (!(cause(failure) instanceof RefusedException)) {
            return CompletableFuture.failedFuture(cause(failure));
        }
        return follower.refreshDirectory().thenApply(directory -> {
            throw refusal(
                    directory.event().isCheckInClosed()
                            ? GuestRefusal.Kind.CHECK_IN_CLOSED
                            : GuestRefusal.Kind.CHECK_IN_REFUSED,
                    failure);
        });
    }

    @Override
    public CompletableFuture<Optional<GuestView>> signIn(int paddle, ShortCode code, String token) {
        return call(() -> client.web().signIn(paddle, code, token).handle((guest, failure) -> {
            if (failure != null) {
                throw refusal(GuestRefusal.Kind.SIGN_IN_REFUSED, failure);
            }
            return guest.map(LiveModel::view);
        }));
    }

    /** Makes a refusal by the cluster one for the guest, and passes any other failure on. */
    private static RuntimeException refusal(GuestRefusal.Kind kind, Throwable failure) {
        return cause(failure) instanceof RefusedException refusal
                ? new GuestRefusal(kind, refusal.getMessage())
                : new CompletionException(cause(failure));
    }

    @Override
    public CompletableFuture<Void> revoke(String token, boolean wholePaddle) {
        return call(() -> client.web()
                .revokeToken(token, wholePaddle)
                .thenCompose(revoked -> follower.refreshDirectory())
                .thenAccept(directory -> {}));
    }

    @Override
    public CompletableFuture<Optional<ShortCode>> shortCode(String token, ShortCode proposed) {
        return call(() -> client.web().ownShortCode(token, proposed));
    }

    @Override
    public CompletableFuture<BidAnswer> bid(GuestView guest, String saleId, String lot, GuestOffer offer, String key) {
        return call(() -> followed(saleId).thenCompose(sale -> GuestBids.place(client, sale, guest, lot, offer, key)));
    }

    @Override
    public CompletableFuture<LotHistory> history(String saleId, String lot, Uid guest) {
        return house.withClient(
                ignored -> followed(saleId).thenCompose(sale -> sale.history().read(lot, guest)));
    }

    private CompletableFuture<FollowedSale> followed(String saleId) {
        return follower.find(saleId)
                .thenApply(sale -> sale.orElseThrow(
                        () -> new GuestRefusal(GuestRefusal.Kind.UNKNOWN_SALE, "there is no such sale")));
    }

    @Override
    public Account account(GuestView guest) {
        GuestView latest =
                follower.directory().guest(guest.uid()).map(LiveModel::view).orElse(guest);
        GuestBills bills = follower.bills();
        return new Account(
                latest.paddle(),
                latest.name(),
                latest.blocked(),
                follower.sales().stream()
                        .flatMap(sale -> sale.ownLots().of(guest.uid()).stream())
                        .toList(),
                bills.of(guest.uid()),
                bills.paddlesOf(guest.uid()),
                bills.cancelledOf(guest.uid()),
                bills.known(),
                follower.directory().event().paymentNote(latest.paddle()).orElse(null));
    }

    @Override
    public List<NewsItem> news(GuestView guest) {
        return Stream.concat(
                        follower.sales().stream().flatMap(sale -> sale.news().of(guest)),
                        follower.bills().newsOf(guest.uid()))
                .toList();
    }

    /** Does some work on the client's thread, and answers when the views show what it has changed. */
    private <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> work) {
        return house.withClient(ignored -> {
            CompletableFuture<T> done = work.get();
            CompletableFuture<Void> published = new CompletableFuture<>();
            done.whenComplete((value, failure) -> follower.afterPublishing(() -> published.complete(null)));
            return published.thenCompose(nothing -> done);
        });
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
