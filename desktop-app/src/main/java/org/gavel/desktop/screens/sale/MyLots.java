package org.gavel.desktop.screens.sale;

import java.util.ArrayList;
import java.util.List;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.protocol.client.FixedPriceInfo;

/**
 * The user's totals across all lots. Each purchase at a fixed price counts as won. Partners counts the lots that
 * another paddle of the user's bill leads or has won.
 */
public record MyLots(
        int leading, long leadingCents, int outbid, int partners, int won, long wonCents, long toPayCents) {
    public static MyLots of(SaleModel sale) {
        List<LotRow> rows = sale.rows();
        List<LotRow> leading =
                rows.stream().filter(row -> row.mine().isHighBidder()).toList();
        List<LotRow> won = rows.stream().filter(row -> row.mine() == Mine.WON).toList();
        List<FixedPriceInfo.Purchase> bought =
                rows.stream().flatMap(row -> sale.purchases(row.lot()).stream()).toList();
        long boughtCents =
                bought.stream().mapToLong(FixedPriceInfo.Purchase::priceCents).sum();
        return new MyLots(
                leading.size(),
                leading.stream().mapToLong(row -> row.lot().priceCents()).sum(),
                (int) rows.stream().filter(row -> row.mine() == Mine.OUTBID).count(),
                (int) rows.stream().filter(row -> row.mine() == Mine.PARTNER).count(),
                won.size() + bought.size(),
                won.stream().mapToLong(row -> row.lot().priceCents()).sum() + boughtCents,
                won.stream().mapToLong(row -> sale.toPay(row.lot())).sum() + boughtCents);
    }

    /** Returns a summary such as "Winning 2 for 45.00 · outbid on 1", or an empty string. */
    String summary(MoneyFormat money, boolean isCorrected) {
        List<String> parts = new ArrayList<>();
        if (leading > 0) {
            parts.add("winning " + leading + " for " + money.format(leadingCents));
        }
        if (outbid > 0) {
            parts.add("outbid on " + outbid);
        }
        if (won > 0) {
            parts.add("won " + won + ", to pay " + money.format(toPayCents)
                    + (isCorrected ? " after corrections" : " before any correction"));
        }
        return LotText.capitalised(String.join(" · ", parts));
    }
}
