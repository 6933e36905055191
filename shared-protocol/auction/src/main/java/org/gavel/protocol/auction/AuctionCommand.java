package org.gavel.protocol.auction;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.gavel.protocol.auction.codec.FlatJsonReader;
import org.gavel.protocol.auction.codec.FlatJsonWriter;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * A command to an auction, as it stands in the body of a log entry. Clients submit join, leave, bid and what {@link SaleWord} lists; open, close, go-on,
 * {@link EndMaximums} and {@code Amendments} come from the auctioneer alone.
 *
 * @param type        {@code open, join, leave, bid, maximum, buy-now, close, go-on}, a {@link SaleWord}'s, or a word that no rule knows
 * @param name        join: the client's name; bid: the name to join with implicitly; empty if none was given
 * @param amountCents of a bid, a maximum or a buy-now, else 0
 * @param terms       of an open, else null
 * @param word        what is said to a sale of many lots, a bid for one of them included; else null
 * @param paddle      join: the paddle that the cluster allotted, or -1 if it could not be asked; else 0
 * @param holder      of a clerk's command for a paddle: the guest who checked in with that paddle, if the auctioneer has named one; else null
 * @param rules       open, go-on: the rules that apply to a sale from this entry on; else null
 */
public record AuctionCommand(String type, String name, long amountCents, AuctionTerms terms, SaleWord word, int paddle, Participant holder, RuleSet rules) {
    /** A note pads a bid or says something to all; it stays in the entry and is no part of the state. */
    public static final int NOTE_CHARS_MAX = 500;
    private static final int TYPE_CHARS_MAX = 20;
    private static final int NAME_CHARS_READ_MAX = 1_000;
    /** How {@link #bid} begins. */
    private static final byte[] USUAL_BID = "{\"type\":\"bid\",\"amountCents\":".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] USUAL_NOTE = ",\"note\":".getBytes(StandardCharsets.US_ASCII);

    private static AuctionCommand of(String type, String name, long amountCents, AuctionTerms terms) {
        return new AuctionCommand(type, name, amountCents, terms, null, 0, null, null);
    }

    public static byte[] open(AuctionTerms terms) {
        return JsonFields.bytes(Json.add(terms.toJson(), "type", "open", RuleSet.FIELD, terms.item().sale() == null ? null : RuleSet.CURRENT.number()));
    }

    /** @param note null or empty: none */
    public static byte[] bid(long amountCents, String note) {
        return bid(amountCents, note, null);
    }

    /**
     * A bid that joins under this name where the client has not joined yet.
     *
     * @param note null or empty: none
     * @param name null or empty: the uid's short form
     */
    public static byte[] bid(long amountCents, String note, String name) {
        FlatJsonWriter json = new FlatJsonWriter().field("type", "bid").field("amountCents", amountCents);
        if (note != null && !note.isEmpty()) {
            json.field("note", note);
        }
        if (name != null && !name.isEmpty()) {
            json.field("name", name);
        }
        return json.bytes();
    }

    public static byte[] close() {
        return new FlatJsonWriter().field("type", "close").bytes();
    }

    /** Nobody could bid for a while, as there was no active, or too few followers: lots that end in a moment get more time. */
    public static byte[] goOn() {
        return new FlatJsonWriter().field("type", "go-on").field(RuleSet.FIELD, RuleSet.CURRENT.number()).bytes();
    }

    /** Reads a body; a {@link MalformedException} says what is wrong with it. */
    public static AuctionCommand parse(byte[] body) throws MalformedException {
        return parse(body, 0);
    }

    /** Reads the body that extends from {@code start} to the end of the array. An ordinary bid is not copied. */
    public static AuctionCommand parse(byte[] bytes, int start) throws MalformedException {
        AuctionCommand bid = parsePlainBid(new FlatJsonReader(bytes, start));
        if (bid != null) {
            return bid;
        }
        JsonFields in = JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command");
        AuctionCommand command = parseGeneral(in);
        if (!in.has("holder") || !command.isForPaddle()) {
            return command;
        }
        Participant holder = new Participant(in.uid("holder"), in.text("holderName", Participant.NAME_CHARS_MAX), 0, command.word.paddle());
        return new AuctionCommand(command.type, command.name, command.amountCents, null, command.word, 0, holder, null);
    }

    /** Returns the {@link #type} as a constant. */
    public EntryKind kind() {
        return EntryKind.of(type);
    }

    /** Returns true if a clerk bids for a paddle or names one. */
    public boolean isForPaddle() {
        return word != null && word.paddle() > 0 && (word.bidKind() != null || word.action() == SaleAction.PADDLE);
    }

    /** Returns the body of a command {@link #isForPaddle for a paddle}, with the guest who holds that paddle. */
    public static byte[] withHolder(byte[] body, Uid guest, String name) throws MalformedException {
        JsonObject json = JsonFields.element(new String(body, StandardCharsets.UTF_8), "the command").getAsJsonObject();
        return JsonFields.bytes(Json.add(json, "holder", guest.toString(), "holderName", Participant.shortened(name)));
    }

    /** The hot path: null unless the body is a bid without anything unusual. */
    private static AuctionCommand parsePlainBid(FlatJsonReader in) {
        boolean bid = in.takes(USUAL_BID);
        boolean amount = bid;
        long amountCents = amount ? in.number() : 0;
        if (bid && in.takes(USUAL_NOTE)) {
            bid = in.skipText() <= NOTE_CHARS_MAX;
        }
        String name = "";
        String lot = null;
        long paddle = 0;
        for (String field = in.nextName(); field != null; field = in.nextName()) {
            switch (field) {
                case "type" -> bid = in.text().equals("bid");
                case "amountCents" -> {
                    amountCents = in.number();
                    amount = true;
                }
                case "name" -> name = in.text();
                case "lot" -> lot = in.text();
                case "paddle" -> paddle = in.number();
                case "note" -> bid &= in.skipText() <= NOTE_CHARS_MAX;
                default -> {
                    return null;
                }
            }
        }
        boolean unusual = !in.plain() || !bid || !amount || name.length() > NAME_CHARS_READ_MAX || paddle < 0 || paddle > SaleWord.PADDLE_MAX
                || lot != null && lot.length() > SaleLot.NUMBER_CHARS_MAX;
        return unusual ? null : new AuctionCommand("bid", name, amountCents, null, lot == null && paddle == 0 ? null
                : SaleWord.bid(lot == null ? "" : lot, amountCents, (int) paddle), 0, null, null);
    }

    private static AuctionCommand parseGeneral(JsonFields in) throws MalformedException {
        String type = in.text("type", TYPE_CHARS_MAX);
        EntryKind kind = EntryKind.of(type);
        switch (kind) {
            case OPEN, GO_ON -> {
                return new AuctionCommand(type, "", 0, kind == EntryKind.OPEN ? AuctionTerms.fromJson(in) : null, null, 0, null, RuleSet.fromJson(in));
            }
            case BID, MAXIMUM, BUY_NOW -> {
                in.textOr("note", NOTE_CHARS_MAX, "");
                return new AuctionCommand(type, in.textOr("name", NAME_CHARS_READ_MAX, ""), in.number("amountCents"), null,
                        in.has("lot") || in.has("paddle") ? SaleWord.parse(type, in) : null, 0, null, null);
            }
            case JOIN -> {
                int paddle = (int) Math.max(-1, Math.min(in.numberOr("paddle", 0L), SaleWord.PADDLE_MAX + 1));
                return new AuctionCommand(type, in.textOr("name", NAME_CHARS_READ_MAX, ""), 0, null, null, paddle, null, null);
            }
            case LEAVE, CLOSE, END_MAXIMUMS, AMEND -> {
                return AuctionCommand.of(type, "", 0, null);
            }
            default -> {
                return new AuctionCommand(type, in.textOr("name", NAME_CHARS_READ_MAX, ""), 0, null, SaleWord.parse(type, in), 0, null, null);
            }
        }
    }
}
