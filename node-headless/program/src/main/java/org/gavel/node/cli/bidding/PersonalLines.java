package org.gavel.node.cli.bidding;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.gavel.node.cli.output.Tables;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.Quote;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.Money;

/** Prints what no event holds between the lines of {@code join}: the reader's own maxima, and buy-now offers. */
final class PersonalLines {
    /** These lines have no sequence number, and are indented by its width. */
    private static final String INDENT = " ".repeat(7);

    private final String auction;
    private final Consumer<String> out;
    private final Map<String, Long> maxima = new HashMap<>();
    private String offeredLot = "";

    PersonalLines(String auction, Consumer<String> out) {
        this.auction = auction;
        this.out = out;
    }

    /** Prints how a single auction stands for a bidder who has just joined. */
    void onQuote(Quote quote) {
        if (quote.maximumCents() != null) {
            print("your maximum is " + Money.format(quote.maximumCents()));
        }
        if (quote.buyNowCents() != null) {
            offer(auction, quote.buyNowCents());
        }
    }

    /** Prints each maximum that has changed, and the offer for a lot that has come up. */
    void onSale(SaleInfo sale) {
        for (LotInfo lot : sale.lots()) {
            if (lot.amounts().maximumCents() == null) {
                maxima.remove(lot.lot());
            } else if (!lot.amounts()
                    .maximumCents()
                    .equals(maxima.put(lot.lot(), lot.amounts().maximumCents()))) {
                print("your maximum for lot " + lot.lot() + " is "
                        + Money.format(lot.amounts().maximumCents()));
            }
        }
        LotInfo current = sale.inFront();
        if (current != null
                && current.isOpen()
                && current.amounts().buyNowCents() != null
                && !offeredLot.equals(current.lot())) {
            offeredLot = current.lot();
            offer(auction + "/" + current.lot(), current.amounts().buyNowCents());
        }
    }

    private void offer(String target, long cents) {
        print("'bid " + target + " --buy-now' buys it for " + Money.format(cents));
    }

    private void print(String line) {
        out.accept(INDENT + Tables.plain(line));
    }
}
