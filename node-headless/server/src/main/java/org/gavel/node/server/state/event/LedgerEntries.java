package org.gavel.node.server.state.event;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Bidder;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.GivenNames;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.SaleAmendments;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Stores the ledger's entries in order, each with the request that added it. It never drops an entry. */
public final class LedgerEntries {
    /** Limits the size of all entries together, because every snapshot contains them. */
    static final int MAX_TOTAL_BYTES = 16_000_000;
    /** A page ends with the entry that reaches this size. */
    static final int PAGE_BYTES = 100_000;

    private final List<LedgerEntry> entries = new ArrayList<>();
    private final List<String> requestIds = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Set<Uid> bidderIds = new LinkedHashSet<>();
    private long totalBytes;
    /** The event's title, or null if it must be looked up again. */
    private String title;

    public int size() {
        return entries.size();
    }

    public List<LedgerEntry> all() {
        return List.copyOf(entries);
    }

    /** Returns the number of the entry that this request added, or 0 if it added none. */
    public int numberOf(String requestId) {
        return numbers.getOrDefault(requestId, 0);
    }

    /** Returns the request that added the entry with this number, or an empty string if there is no such entry. */
    public String requestOf(int number) {
        return number >= 1 && number <= size() ? requestIds.get(number - 1) : "";
    }

    /** Returns the page that follows the first {@code after} entries. */
    public List<JsonObject> page(int after) {
        List<JsonObject> page = new ArrayList<>();
        long bytes = 0;
        for (int i = after; i < size() && bytes < PAGE_BYTES; i++) {
            JsonObject entry = EntryJson.toJson(entries.get(i));
            page.add(entry);
            bytes += JsonFields.bytes(entry).length;
        }
        return page;
    }

    /** Returns the event's title, or an empty string. */
    public String title() {
        if (title == null) {
            title = Ledger.titleIn(entries);
        }
        return title;
    }

    /** Returns what the entries change in a running sale. */
    public Amendments amendmentsOf(String saleId, List<Bidder> bidders) {
        return SaleAmendments.of(saleId, bidders, entries);
    }

    /** Returns the names that the entries give to clients and to the paddles on the guest list. */
    Map<Uid, String> givenNames() {
        return GivenNames.of(entries);
    }

    /** Returns the ID of every bidder whom an entry mentions, even one that is reversed. */
    Set<Uid> bidderIds() {
        return Collections.unmodifiableSet(bidderIds);
    }

    /** Returns true if a change that was appended takes names back. */
    boolean revokesNames(Change change) {
        return change instanceof Change.Reversal it
                && entries.get(it.number() - 1).change() instanceof Change.Naming;
    }

    /** Appends an entry, or returns the reason why it cannot follow the earlier ones. */
    public Optional<String> append(EventStateCommand.Enter command) {
        if (totalBytes >= MAX_TOTAL_BYTES) {
            return Optional.of("the ledger is full with " + size() + " entries; start a new cluster for the event");
        }
        Optional<String> complaint = EntryRules.complaint(entries, command.change(), command.reason());
        if (complaint.isEmpty()) {
            add(
                    command.requestId(),
                    new LedgerEntry(
                            size() + 1,
                            command.by(),
                            command.byName(),
                            command.atMs(),
                            command.reason(),
                            command.change()));
        }
        return complaint;
    }

    private void add(String requestId, LedgerEntry entry) {
        entries.add(entry);
        entry.change().bidders().forEach(bidder -> bidderIds.add(bidder.id()));
        if (entry.change() instanceof Change.Title || entry.change() instanceof Change.Reversal) {
            title = null;
        }
        requestIds.add(requestId);
        numbers.put(requestId, entry.number());
        totalBytes += JsonFields.bytes(EntryJson.toJson(entry)).length;
    }

    JsonArray toJson() {
        return Json.array(
                entries, one -> Json.object("requestId", requestOf(one.number()), "entry", EntryJson.toJson(one)));
    }

    static LedgerEntries fromJson(List<JsonFields> all) throws MalformedException {
        LedgerEntries restored = new LedgerEntries();
        for (JsonFields one : all) {
            LedgerEntry entry = EntryJson.entry(one.object("entry", "the ledger entry"));
            if (entry.number() != restored.size() + 1) {
                throw new MalformedException("the ledger's entries are not numbered consecutively");
            }
            restored.add(one.text("requestId", RingCommand.REQUEST_ID_CHARS_MAX), entry);
        }
        return restored;
    }
}
