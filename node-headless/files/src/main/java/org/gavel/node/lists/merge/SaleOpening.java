package org.gavel.node.lists.merge;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.client.AuctionStatus;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.Money;

/**
 * The first step of opening a sale, which the list and {@code begin} follow. Any step can time out, so a repeat takes
 * up the sale that an earlier attempt left: the organiser's own, with the same name, title and terms, and with the same
 * lots or none.
 *
 * @param stage how far the sale has come
 */
public record SaleOpening(String saleId, long group, Stage stage) {
    /** The last step that has taken effect. */
    public enum Stage {
        CREATED,
        LISTED,
        BEGUN
    }

    private record Earlier(long group, SaleInfo sale) {}

    /** Creates the sale, or finds the one that an earlier attempt created. */
    public static CompletableFuture<SaleOpening> start(AuctionHouse house, SaleRequest request, List<SaleLot> lots) {
        return house.startSale(request)
                .thenApply(started -> new SaleOpening(started.auctionId(), started.group(), Stage.CREATED))
                .exceptionallyCompose(failure -> cause(failure) instanceof RefusedException refusal
                        ? earlier(house, request, lots)
                                .exceptionallyCompose(other -> CompletableFuture.failedFuture(
                                        cause(other) instanceof RefusedException ? refusal : other))
                                .thenApply(found -> resume(found.orElseThrow(() -> refusal), lots))
                        : CompletableFuture.failedFuture(failure));
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private static CompletableFuture<Optional<Earlier>> earlier(
            AuctionHouse house, SaleRequest request, List<SaleLot> lots) {
        return house.status().thenCompose(status -> status.auctions().stream()
                .filter(one -> one.itemId().equals(request.name()))
                .filter(one -> one.isSale() && one.status() != AuctionStatus.FINISHED)
                .findFirst()
                .map(auction -> house.sale(auction.auctionId())
                        .thenApply(sale -> Optional.of(new Earlier(auction.group(), sale))
                                .filter(any -> isSame(sale, request, lots))))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    /**
     * Refuses a prepared sale whose reserves or increments are not the list's, because either may be the right ones.
     */
    private static SaleOpening resume(Earlier earlier, List<SaleLot> lots) {
        SaleInfo sale = earlier.sale();
        Stage stage =
                sale.phase() != SalePhase.PREPARED ? Stage.BEGUN : sale.lots().isEmpty() ? Stage.CREATED : Stage.LISTED;
        for (SaleLot row : stage == Stage.LISTED ? lots : List.<SaleLot>of()) {
            if (!sale.listed(row.number()).pricing().equals(row.pricing())) {
                throw new RefusedException(sale.saleId() + " is already prepared, with another reserve or increment"
                        + " for lot " + row.number() + "; update it from the list with 'sell --into " + sale.saleId()
                        + "', or begin it as it is with 'clerk " + sale.saleId() + " begin'");
            }
        }
        return new SaleOpening(sale.saleId(), earlier.group(), stage);
    }

    private static boolean isSame(SaleInfo sale, SaleRequest request, List<SaleLot> lots) {
        return sale.desk().clerks().indexOf(sale.you()) == 0
                && sale.title().equals(request.title())
                && request.terms().withCurrency(sale.currency()).equals(sale.terms())
                && mayMean(request.terms().currency(), sale)
                && mayMean(request.listedCurrency(), sale)
                && (sale.lots().isEmpty()
                        || sale.lots().size() == lots.size() && lots.stream().allMatch(row -> hasLot(sale, row)));
    }

    /** The manager gives a sale its currency, so a request that names none or spells it otherwise is the same. */
    private static boolean mayMean(String currency, SaleInfo sale) {
        return currency.isBlank() || Currencies.isSpelling(currency, sale.currency());
    }

    private static boolean hasLot(SaleInfo sale, SaleLot row) {
        LotInfo lot = sale.lot(row.number());
        return lot != null
                && List.of(LotChange.Kind.SAME, LotChange.Kind.KEEP)
                        .contains(LotChange.of(lot, row, false, sale.way() == SaleWay.LIVE, Money::format)
                                .kind());
    }
}
