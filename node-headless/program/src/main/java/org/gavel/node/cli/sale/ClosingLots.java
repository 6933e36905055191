package org.gavel.node.cli.sale;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.client.BiddingApi;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;

/**
 * Sends a clerk's command that may arrive while lots are closing. A sale ends its closed lots one by one, and rejects
 * some commands until it has done so. A script is fast enough to meet that moment.
 */
final class ClosingLots {
    /** A sale ends about one lot per round trip. These further attempts allow for a slow start. */
    private static final int SPARE_ATTEMPTS = 20;

    private ClosingLots() {}

    /** Repeats a rejected command while the lots that it waits for are closing. A rejection changes nothing. */
    static BidResult say(BiddingApi house, SaleInfo sale, SaleWord command) {
        int attemptsLeft = sale.lots().size() + SPARE_ATTEMPTS;
        SaleInfo before = sale;
        while (true) {
            BidResult result = ClientCommand.await(house.say(sale.saleId(), command));
            if (result.accepted() || !waitsForLots(command, before) || --attemptsLeft == 0) {
                return result;
            }
            before = ClientCommand.await(house.sale(sale.saleId()));
        }
    }

    private static boolean waitsForLots(SaleWord command, SaleInfo sale) {
        Stream<LotInfo> concerned =
                switch (command.action()) {
                    case END -> sale.lots().stream();
                    case ACCEPT, REOFFER ->
                        Stream.ofNullable(command.lot().isEmpty() ? sale.inFront() : sale.lot(command.lot()));
                    default -> Stream.empty();
                };
        List<LotInfo> open = concerned.filter(LotInfo::isOpen).toList();
        return sale.phase() == SalePhase.RUNNING
                && !open.isEmpty()
                && open.stream().allMatch(lot -> lot.timing().endsAtMs() != 0 && sale.leftMs(lot) == 0);
    }
}
