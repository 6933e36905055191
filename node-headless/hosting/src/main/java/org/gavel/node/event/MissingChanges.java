package org.gavel.node.event;

import java.util.Optional;
import org.gavel.node.server.recovery.Difference;
import org.gavel.node.server.state.ClusterCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.event.WebChange;
import org.gavel.protocol.auction.HistoryLine;
import org.gavel.protocol.auction.HistoryWords;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.web.EventChange;

/** Words the changes that only an old copy has, apart from those of the ledger. */
final class MissingChanges {

    private MissingChanges() {}

    static String describe(Difference.Command command, AmountNotation notation) {
        HistoryLine line = command.line();
        String amount = notation.display(
                line.amountCents(),
                command.item().sale() == null ? "" : command.item().sale().currency());
        String bidder = line.bidder().label();
        String clerk =
                line.author().name().isEmpty() ? "a clerk" : line.author().name();
        String what =
                switch (line.kind()) {
                    case BID -> bidder + " bid " + amount;
                    case MAXIMUM -> bidder + " set a maximum" + (line.amountCents() == 0 ? "" : " of " + amount);
                    case PURCHASE -> bidder + " bought " + line.count() + " at " + amount;
                    case UNDO ->
                        clerk + " undid " + (line.amountCents() == 0 ? "the last step" : amount)
                                + (bidder.isEmpty() ? "" : " of " + bidder);
                    case REMOVAL -> clerk + " removed the bids of " + bidder;
                    case SOLD -> clerk + " sold it" + (bidder.isEmpty() ? "" : " to " + bidder + " for " + amount);
                    case PASSED -> clerk + " passed it";
                    default -> HistoryWords.what(line) + " by " + clerk;
                };
        String lots = command.lots().isEmpty()
                ? ""
                : (command.lots().size() == 1 ? ", lot " : ", lots ") + String.join(", ", command.lots());
        String remark =
                line.reason().text().isEmpty() ? "" : " (" + line.reason().text() + ")";
        return "'" + command.item().title() + "'" + lots + ": " + what + remark
                + (line.struck() ? ", which was taken back." : ".");
    }

    static String describe(Difference.OtherHolder other) {
        return "Warning: paddle " + other.paddle() + " now belongs to " + other.presentName() + ". Give "
                + other.formerName() + " another one before you enter anything again.";
    }

    /** Returns nothing for what the computers and phones do by themselves, and for what another list shows. */
    static Optional<String> describe(RingCommand request) {
        if (request instanceof ClusterCommand.Erase) {
            return Optional.of("The names were erased.");
        }
        return request instanceof EventStateCommand.Web web
                ? Optional.ofNullable(describe(web.change()))
                : Optional.empty();
    }

    private static String describe(WebChange change) {
        if (change instanceof WebChange.Block block) {
            return "Paddle " + block.paddle() + (block.blocked() ? " was blocked." : " was unblocked.");
        }
        if (change instanceof WebChange.SignOut signOut) {
            return "The phones of paddle " + signOut.paddle() + " were signed out.";
        }
        if (change instanceof WebChange.SetContacts) {
            return "Contact details were entered.";
        }
        if (change instanceof WebChange.IssueCodes || change instanceof WebChange.AddTokens) {
            return "Codes for paddles were issued, so print those cards again.";
        }
        if (change instanceof WebChange.Pictures pictures) {
            return "Photos were changed: " + pictures.pictures().size() + ".";
        }
        return change instanceof WebChange.OfEvent event && event.change() instanceof EventChange.SetField set
                ? "The event's setting '" + set.field().word() + "' was changed to '" + set.value() + "'."
                : null;
    }
}
