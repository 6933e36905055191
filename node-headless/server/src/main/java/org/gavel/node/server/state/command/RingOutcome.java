package org.gavel.node.server.state.command;

import java.util.Optional;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What one committed entry of the ring's log did.
 *
 * @param type      the command's word, {@code config}, or {@code unknown}
 * @param accepted  it took effect, now or (a repeat) before
 * @param auctionId it concerns, or empty
 * @param group     of that auction, or 0
 * @param state     of that auction after the entry, or empty
 * @param repeat    an earlier entry had said the same: nothing changed
 * @param reason    a sentence where it was rejected, else empty
 */
public record RingOutcome(String type, boolean accepted, String auctionId, long group, String state, boolean repeat, String reason) {
    /** The type of an entry that is no command of this version. */
    public static final String UNKNOWN = "unknown";

    /** The type of an entry that is no command: a configuration, or a no-op. */
    public static final String CONFIG = "config";

    /** What an outcome says about the auction that it concerns. */
    public interface Auction {
        String auctionId();

        long groupNumber();

        String stageWord();
    }

    /** Returns the acceptance of a command, or its rejection if there is a reason. */
    public static RingOutcome of(RingCommand command, Optional<String> refusal) {
        return refusal.map(reason -> rejected(command.type(), reason)).orElseGet(() -> accepted(command.type()));
    }

    public static RingOutcome accepted(String type) {
        return new RingOutcome(type, true, "", 0, "", false, "");
    }

    public static RingOutcome accepted(String type, Auction entry) {
        return new RingOutcome(type, true, entry.auctionId(), entry.groupNumber(), entry.stageWord(), false, "");
    }

    public static RingOutcome repeated(String type, Auction entry) {
        return new RingOutcome(type, true, entry.auctionId(), entry.groupNumber(), entry.stageWord(), true, "");
    }

    public static RingOutcome rejected(String type, String reason) {
        return new RingOutcome(type, false, "", 0, "", false, reason);
    }

    public static RingOutcome rejected(String type, Auction entry, String reason) {
        return new RingOutcome(type, false, entry.auctionId(), entry.groupNumber(), entry.stageWord(), false, reason);
    }

    /** UTF-8 JSON; empty fields are left out. */
    public byte[] toJson() {
        boolean names = !auctionId.isEmpty();
        return JsonFields.bytes(Json.object("type", type, "result", type.equals(CONFIG) ? null : accepted ? "accepted" : "rejected", "auctionId", names ? auctionId : null,
            "group", names ? group : null, "state", names ? state : null, "repeat", repeat ? true : null, "reason", reason.isEmpty() ? null : reason));
    }

    public static RingOutcome fromJson(byte[] json) throws MalformedException {
        JsonFields in = JsonFields.parse(json, "the outcome");
        return new RingOutcome(in.text("type", RingCommand.TEXT_CHARS_MAX), !in.textOr("result", 20, "accepted").equals("rejected"),
                in.textOr("auctionId", RingCommand.TEXT_CHARS_MAX, ""), in.numberOr("group", 0L), in.textOr("state", 20, ""),
                in.flagOr("repeat", false), in.textOr("reason", 4 * RingCommand.TEXT_CHARS_MAX, ""));
    }
}
