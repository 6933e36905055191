package org.gavel.node.server.state.items;

import com.google.gson.JsonObject;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * How far the results that the cluster has written or queued for its database follow the ledger.
 *
 * @param revision grows with each mark
 * @param entries the number of the ledger's entries that they include
 * @param erasure the ID of the latest erasure of names that they include, or an empty string
 */
public record LedgerMark(long revision, int entries, String erasure) {
    /** The results are as the auctions ended. A cluster from before log format 21 starts here too. */
    public static final LedgerMark START = new LedgerMark(0, 0, "");

    JsonObject toJson() {
        return Json.object("revision", revision, "entries", entries, "erasure", erasure);
    }

    static LedgerMark fromJson(JsonFields json) throws MalformedException {
        long entries = json.number("entries");
        if (entries < 0 || entries > Integer.MAX_VALUE) {
            throw new MalformedException("a ledger cannot have " + entries + " entries");
        }
        return new LedgerMark(
                json.number("revision"), (int) entries, json.text("erasure", RingCommand.REQUEST_ID_CHARS_MAX));
    }
}
