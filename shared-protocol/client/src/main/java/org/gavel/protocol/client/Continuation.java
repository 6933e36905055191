package org.gavel.protocol.client;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What an event keeps and loses if it continues with only the computers that answer (protocol.md section 8).
 *
 * @param givenUp the computers that do not answer
 * @param sales the unfinished sales that continue
 * @param lost the unfinished sales of which no computer that answers has a log
 * @param ledgerEntries how many entries of the ledger are kept
 */
public record Continuation(
        List<Computer> givenUp, List<SurvivingReplica> sales, List<LostSale> lost, int ledgerEntries) {
    /** The wire name of the request. It remains for other programs, while Gavel itself uses {@code RequestKind}. */
    public static final String KIND = "continue";

    /** The nodes stop voting for at most this long, so the writer replies sooner. */
    public static final long REPLY_WAIT_MS = 20_000;

    private static final int TEXT_CHARS_MAX = 10_000;
    private static final int SALES_MAX = 1_000;

    /** A sale that cannot continue. */
    public record LostSale(String auctionId, String title) {}

    /**
     * Asks a node to plan a continuation, or to carry it out.
     *
     * @param copies the nodes that take part. The first one writes the new state.
     * @param newcomer the ID of the user's computer if the event has yet to list it, or else an empty string. It
     *     replaces the computer that is given up.
     * @param confirmed whether to carry it out
     */
    public record Request(List<CopyStatus> copies, String newcomer, boolean confirmed) {}

    public JsonObject toJson() {
        return Json.object(
                "event", new EventProfile(Map.of(), givenUp).toJson(),
                "sales", Json.array(sales, Continuation::toJson),
                "lost", Json.array(lost, sale -> Json.object("auctionId", sale.auctionId, "title", sale.title)),
                "ledgerEntries", ledgerEntries);
    }

    private static JsonObject toJson(SurvivingReplica sale) {
        return Json.object(
                "auctionId", sale.auctionId(),
                "title", sale.title(),
                "epoch", sale.epoch(),
                "bids", sale.bids(),
                "lastBid", sale.lastBid().map(ReportedOutcome::json).orElse(null),
                "currency", sale.currency());
    }

    /** Reads the reply of the node that would write the new state. */
    public static Continuation fromJson(JsonFields in, NodeInfo writer) throws MalformedException {
        return new Continuation(
                EventProfile.within(in).computers(),
                in.list("sales", SALES_MAX, sale -> readSale(sale, writer)),
                in.list(
                        "lost",
                        SALES_MAX,
                        sale -> new LostSale(
                                sale.text("auctionId", TEXT_CHARS_MAX), sale.text("title", TEXT_CHARS_MAX))),
                (int) in.number("ledgerEntries"));
    }

    private static SurvivingReplica readSale(JsonFields in, NodeInfo writer) throws MalformedException {
        return new SurvivingReplica(
                in.text("auctionId", TEXT_CHARS_MAX),
                in.text("title", TEXT_CHARS_MAX),
                writer,
                in.number("epoch"),
                in.number("bids"),
                in.has("lastBid")
                        ? Optional.of(ReportedOutcome.of(in.text("lastBid", TEXT_CHARS_MAX)))
                        : Optional.empty(),
                in.text("currency", TEXT_CHARS_MAX));
    }
}
