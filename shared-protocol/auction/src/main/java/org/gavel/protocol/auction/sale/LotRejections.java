package org.gavel.protocol.auction.sale;

import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.ReasonCode;

/** Creates the rejections that several parts of a sale give to a command that names the wrong lot. */
final class LotRejections {
    private LotRejections() {}

    static CommandResult unknown(String number) {
        return CommandResult.rejected(ReasonCode.UNKNOWN_LOT, number);
    }

    static CommandResult alreadyOver(LotState lot) {
        return CommandResult.rejected(
                ReasonCode.LOT_OVER, lot.lot().number(), lot.phase().word());
    }

    /** @param withoutNumber the reason if the command names no lot */
    static CommandResult notOpen(String number, ReasonCode withoutNumber) {
        return CommandResult.rejected(number.isEmpty() ? withoutNumber.with() : ReasonCode.LOT_NOT_OPEN.with(number));
    }
}
