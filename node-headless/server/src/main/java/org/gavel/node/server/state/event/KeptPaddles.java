package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.List;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Says which paddles of the ledger a command keeps for the room before it allots one. The command carries the rule, so
 * that older logs allot the paddles that they did when they were written.
 */
public enum KeptPaddles {
    /** The rule before log format 8. */
    NONE,
    /** The paddles on the guest list, in log formats 8 to 18. */
    LISTED,
    /** Every paddle that any entry mentions, even a reversed one. */
    ENTERED;

    private static final String LISTED_FIELD = "reserveListed";
    private static final String ENTERED_FIELD = "reserveEntered";

    Collection<Uid> in(LedgerEntries ledger) {
        return switch (this) {
            case NONE -> List.of();
            case LISTED -> ledger.givenNames().keySet();
            case ENTERED -> ledger.bidderIds();
        };
    }

    void addTo(JsonObject command) {
        if (this != NONE) {
            command.addProperty(this == LISTED ? LISTED_FIELD : ENTERED_FIELD, true);
        }
    }

    static KeptPaddles of(JsonFields command) throws MalformedException {
        if (command.flagOr(ENTERED_FIELD, false)) {
            return ENTERED;
        }
        return command.flagOr(LISTED_FIELD, false) ? LISTED : NONE;
    }
}
