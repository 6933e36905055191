package org.gavel.desktop.screens.auctions;

import java.util.List;
import java.util.function.Consumer;
import org.gavel.desktop.screens.bidform.ListingTable;
import org.gavel.desktop.screens.bidform.Mine;
import org.gavel.desktop.ui.Ids;

/** The table of all auctions and sales. */
final class BoardTable extends ListingTable<AuctionRow> {
    private static final String NUMBER = "number";
    private static final int PRICE = 1;
    private static final double PRICE_EM = 5.7;
    private static final int LEADER = 2;
    private static final int BIDS = 3;
    private static final int ENDS = 4;

    /** The filter on the auctions. */
    enum Choice {
        ALL("All"),
        MINE("Mine"),
        WON("Won"),
        SOON("Ending soon"),
        RUNNING("Open"),
        OVER("Ended");

        private final String word;

        Choice(String word) {
            this.word = word;
        }

        boolean takes(AuctionRow row) {
            return switch (this) {
                case ALL -> true;
                case SOON -> AuctionViews.clock(row).isEndingSoon();
                case RUNNING -> !row.isOver();
                case OVER -> row.isOver();
                case MINE -> row.mine() != Mine.NOTHING;
                case WON -> row.mine() == Mine.WON;
            };
        }

        @Override
        public String toString() {
            return word;
        }
    }

    BoardTable(Consumer<String> onSelected) {
        super(AuctionRow::auctionId, onSelected, BIDS, LEADER, ENDS);
        setId(Ids.Auctions.BOARD);
        add("Auction", 8, "words", AuctionRow::title);
        add("Price", PRICE_EM, NUMBER, AuctionRow::price);
        add("Bidder", 4.9, "words", AuctionRow::leader);
        add("Bids", 3.4, NUMBER, row -> Long.toString(row.bids()));
        add("Ends in", 4.9, NUMBER, AuctionRow::remaining);
        add("You", 5.2, "mine", row -> row.mine().label());
        List.of(PRICE, BIDS, ENDS)
                .forEach(place -> getColumns().get(place).getStyleClass().add(NUMBER));
    }

    @Override
    public void show(List<AuctionRow> matching, String selected) {
        columns.hold(PRICE, PRICE_EM, matching.stream().map(AuctionRow::price));
        super.show(matching, selected);
    }

    @Override
    protected Mine mine(AuctionRow row) {
        return row.mine();
    }

    @Override
    protected String style(AuctionRow row) {
        return switch (row.state()) {
            case RUNNING, PREPARED -> "running";
            case FINISHED -> "over";
            default -> "electing";
        };
    }

    @Override
    protected String spoken(AuctionRow row) {
        return row.title() + ", " + row.auctionId() + ", price " + row.price()
                + (row.leader().isEmpty() ? "" : " by " + row.leader()) + ", "
                + (row.isOver() ? row.result() : "ends in " + row.remaining());
    }
}
