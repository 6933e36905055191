package org.gavel.node.verification.linearizability;

import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.ReportedOutcome;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;

/** Converts the commands and answers of a sale to their form in a history. */
final class SaleLines {
    private SaleLines() {}

    /** Returns the operation for a command, or null if it changes nothing that is checked, such as 'going once'. */
    static Op op(SaleWord command) {
        return switch (command.action()) {
            case BID,
                    MAXIMUM,
                    BUY_NOW,
                    LOTS,
                    BEGIN,
                    NEXT,
                    SOLD,
                    PASSED,
                    ACCEPT,
                    UNDO,
                    PAUSE,
                    RESUME,
                    WITHDRAW,
                    RESTORE,
                    REMOVE,
                    REMOVE_BIDS,
                    REOFFER -> Op.ofWord(command.type());
            case EDIT -> Op.LOTS;
            case CALL,
                    CLOSE_LOTS,
                    MOVE_END,
                    CLOSES,
                    TITLE,
                    CURRENCY,
                    PADDLE,
                    END,
                    CLERK,
                    ADMIT,
                    CLOSE_DESK,
                    OPEN_DESK,
                    UNKNOWN -> null;
        };
    }

    /** Returns the name of the checked object. Each lot is its own object; a command without a lot goes to the sale. */
    static String auction(String saleId, String lot) {
        return lot.isEmpty() ? saleId : saleId + "/" + SaleArguments.key(lot);
    }

    static JsonObject asked(SaleWord command) {
        List<SaleLot> listed =
                switch (command.action()) {
                    case EDIT -> command.lots().stream().limit(1).toList();
                    case REMOVE -> List.of();
                    default -> command.lots();
                };
        return Json.object(
                "amountCents",
                command.bidKind() != null ? command.amountCents() : null,
                "paddle",
                command.paddle() > 0 ? command.paddle() : null,
                "count",
                command.count() == 1 ? null : command.count(),
                SaleWord.BELOW_ASKING_FIELD,
                command.isBelowAsking() ? true : null,
                "lots",
                listed.isEmpty() ? null : listed.stream().map(LotTerms::toJson).toList());
    }

    /**
     * Converts an answer. Its price and high bidder count only if it names a lot; otherwise they describe the whole
     * sale.
     */
    static Answer answer(BidResult result) {
        ReportedOutcome outcome = result.outcome();
        return outcome.lot().isEmpty()
                ? new Answer(
                        result.accepted(),
                        result.seq(),
                        Answer.ABSENT,
                        Answer.ABSENT,
                        Answer.ABSENT,
                        null,
                        false,
                        false)
                : new Answer(
                        result.accepted(),
                        result.seq(),
                        outcome.priceCents(),
                        outcome.minimumCents(),
                        outcome.bids(),
                        uid(outcome.leader()),
                        false,
                        false);
    }

    private static Uid uid(String hex) {
        return hex == null || hex.isEmpty() ? Uid.NOBODY : Uid.parseHex(hex);
    }

    /** Returns the result of each lot. For one with a fixed price, the number sold stands in place of the bids. */
    static Map<String, Answer> results(SaleInfo sale) {
        Map<String, Answer> results = new LinkedHashMap<>();
        for (LotInfo lot : sale.lots()) {
            results.put(
                    lot.lot(),
                    new Answer(
                            true,
                            Answer.ABSENT,
                            lot.bids() == 0 ? Answer.ABSENT : lot.priceCents(),
                            Answer.ABSENT,
                            lot.hasFixedPrice() ? lot.fixedPrice().sold() : lot.bids(),
                            lot.isSold() ? uid(lot.highBidder().id()) : Uid.NOBODY,
                            lot.isSold(),
                            false));
        }
        return results;
    }
}
