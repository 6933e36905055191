package org.gavel.node.server.state.directory;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.node.catalogue.store.ItemClaim;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.items.CatalogueItem;
import org.gavel.node.server.state.items.ItemState;
import org.gavel.node.server.state.items.ItemStatus;
import org.gavel.node.server.state.items.ItemStock;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The part of the ring's state that lists the auctions, with their nodes, results and histories. */
public final class DirectoryState {
    /**
     * A ring whose nodes are shared runs at most this many auctions, because one computer may have to hold them all.
     */
    public static final int SHARED_AUCTIONS_MAX = 16;

    /** An auction's group number has the generation of its ring above this many bits. */
    public static final int GENERATION_SHIFT = 24;

    private static final int ENTRIES_READ_MAX = ResultLimits.DEFAULTS.unbilledMax()
            + ResultLimits.DEFAULTS.billedMax()
            + ItemCatalogue.ITEMS_MAX
            + RingView.MEMBERS_MAX;

    private final ItemState items;
    private final Supplier<RingView> view;
    private final Supplier<String> eventCurrency;
    private final AuctionDirectory directory;
    private final Duties duties;
    private final ClaimRules claims;
    private final AuctionLifecycle lifecycle;
    private HistoryArchive histories = new HistoryArchive();
    private long auctionsStarted;

    /**
     * Creates the part.
     *
     * @param eventCurrency gives the currency of all auctions, or an empty string outside an event
     */
    public DirectoryState(
            ResultLimits limits, ItemState items, Supplier<RingView> view, Supplier<String> eventCurrency) {
        this.items = items;
        this.view = view;
        this.eventCurrency = eventCurrency;
        directory = new AuctionDirectory(limits);
        duties = new Duties(directory, view);
        claims = new ClaimRules(this, items, view);
        lifecycle = new AuctionLifecycle(directory, items.stock(), claims);
    }

    public Duties duties() {
        return duties;
    }

    AuctionLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns how many auctions this ring has ever started. */
    public long auctionsStarted() {
        return auctionsStarted;
    }

    /** Returns all auctions that are known. One moves to the end when its nodes are freed. */
    public List<DirectoryEntry> auctions() {
        return directory.all();
    }

    /** Returns the auctions that are not over. */
    public List<DirectoryEntry> auctionsRunning() {
        return directory.all().stream().filter(e -> !e.stage().isOver()).toList();
    }

    public Optional<DirectoryEntry> auction(String auctionId) {
        return directory.byId(auctionId);
    }

    public Optional<DirectoryEntry> auctionOfGroup(long group) {
        return directory.all().stream()
                .filter(e -> e.assignment().group() == group)
                .findFirst();
    }

    public Optional<DirectoryEntry> auctionOfRequest(String requestId) {
        return directory.byRequest(requestId);
    }

    /** Returns the histories of the auctions that are over. */
    public HistoryArchive histories() {
        return histories;
    }

    /**
     * Returns how many auctions that may have had bills are missing from the directory. Only versions before 0.8
     * dropped those.
     */
    public long auctionsForgotten() {
        return auctionsStarted - directory.all().size() - directory.unbilledForgotten();
    }

    /** Returns why this start would be refused however many nodes were idle. */
    public Optional<String> startRefusal(DirectoryCommand.Start start) {
        return Optional.ofNullable(claims.itemRefusal(start)).or(() -> directory.refusal(start.sale() != null));
    }

    /** Returns the code that goes with this reason for refusing a start. */
    public RefusalCode refusalCode(DirectoryCommand.Start start, String reason) {
        return directory.refusal(start.sale() != null).equals(Optional.of(reason))
                ? RefusalCode.LIMIT_REACHED
                : RefusalCode.OTHER;
    }

    /** Returns a warning if the ring can keep few more results, or none. */
    public Optional<String> limitWarning() {
        return directory.limitWarning();
    }

    // ---------------------------------------------------------------- commands

    RingOutcome claim(DirectoryCommand.Claim command) {
        String refusal = claims.refusal(command);
        DirectoryCommand.Start start = command.start();
        if (refusal == null && command.keepsBills()) {
            directory.keepBills();
            refusal = directory.refusal(start.sale() != null).orElse(null);
        }
        if (refusal != null) {
            return RingOutcome.rejected(command.type(), refusal);
        }
        CatalogueItem item = items.item(start.itemId())
                .orElseGet(() -> CatalogueItem.available(start.row() == null ? start.sale() : start.row()));
        Item offered = item.item()
                .withPrices(start.startPriceCents(), start.reserveCents())
                .in(start.currency());
        auctionsStarted++;
        Assignment assignment = new Assignment(
                start.itemId() + "-" + auctionsStarted,
                groupNumber(),
                offered,
                start.seller(),
                start.sellerName(),
                start.durationMs(),
                start.requestId(),
                command.keepsBills() && start.sale() == null ? currencyOf(offered) : null);
        DirectoryEntry entry = new DirectoryEntry(
                assignment,
                new DirectoryEntry.Group(command.members(), command.acceptors(), List.of(), List.of(), Uid.NOBODY, 0),
                AuctionStage.ASSIGNED,
                false,
                "",
                "");
        items.stock().claim(item, entry.auctionId());
        if (start.row() != null) {
            String cluster = Long.toHexString(view.get().id().foundation());
            items.external()
                    .hold(new ItemClaim(
                            assignment.item().id(), cluster, assignment.auctionId(), assignment.requestId()));
        }
        directory.put(entry);
        return RingOutcome.accepted(command.type(), entry);
    }

    /** Each generation has its own numbers, because nodes that an operator has removed may still start auctions. */
    private long groupNumber() {
        return view.get().id().foundation()
                + (EpochGeneration.of(view.get().id().epoch()) << GENERATION_SHIFT)
                + 1
                + auctionsStarted;
    }

    RingOutcome release(DirectoryCommand.Release command) {
        CatalogueItem item = items.item(command.itemId()).orElse(null);
        if (item == null) {
            return RingOutcome.rejected(command.type(), ItemStock.unknownItem(command.itemId()));
        }
        if (item.status() != ItemStatus.CLAIMED) {
            return RingOutcome.rejected(
                    command.type(),
                    item.status() == ItemStatus.SOLD
                            ? "item '" + command.itemId() + "' was sold in " + item.auctionId()
                                    + "; a sold item cannot be released"
                            : "item '" + command.itemId() + "' is already available; there is nothing to release");
        }
        items.stock().release(item);
        DirectoryEntry entry = directory.byId(item.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.accepted(command.type());
        }
        if (!entry.stage().isOver()) {
            entry = entry.withResult(AuctionStage.CANCELLED, DirectoryEntry.cancelled("released by the operator"))
                    .asFreed();
            directory.put(entry);
        }
        return RingOutcome.accepted(command.type(), entry);
    }

    /** An event has one currency. Elsewhere, an item keeps the one in which it was entered. */
    private String currencyOf(Item item) {
        return eventCurrency.get().isEmpty() ? item.currencyOrEmpty() : eventCurrency.get();
    }

    // ---------------------------------------------------------------- changes of the other parts

    /**
     * An organiser can still correct the event's currency while its running auctions have no bids. Those that are over
     * keep theirs.
     */
    public void followEventCurrency() {
        auctionsRunning().stream()
                .filter(e -> e.assignment().currency() != null)
                .forEach(e ->
                        directory.put(e.withCurrency(currencyOf(e.assignment().item()))));
    }

    /** Returns why the ledger may not take this change. */
    public Optional<String> refusal(Change change) {
        return directory.refusal(change);
    }

    /** Keeps an auction that an entry of the ledger depends on. */
    public void onLedgerEntry(Change change) {
        directory.onEntry(change);
    }

    /** Lets the members of a new view serve the auctions, if all members serve all of them. */
    public void onView() {
        duties.assignAllMembers();
    }

    /** Draws the consequences of any part's command, even of one that was rejected or repeated. */
    public void afterCommand(RingCommand command) {
        items.external()
                .update(
                        items.stock(),
                        auctionId -> directory.byId(auctionId).orElseThrow().result());
        if (command instanceof DirectoryCommand.Claim
                || command instanceof DirectoryCommand.Activated
                || command instanceof DirectoryCommand.Unite) {
            duties.assignAllMembers();
        }
    }

    // ---------------------------------------------------------------- snapshots

    /** Returns this part's fields of the snapshot. */
    public JsonObject toJson() {
        JsonObject json = Json.object("auctionsStarted", auctionsStarted, HistoryArchive.FIELD, histories.toJson());
        Json.add(json, "auctions", Json.array(directory.all(), DirectoryEntry::toJson));
        Json.add(json, "sharesNodes", duties.sharesNodes() ? true : null, "united", duties.isUnited() ? true : null);
        return Json.add(json, "unbilledForgotten", directory.unbilledForgottenToJson());
    }

    /** Reads this part of a snapshot, and returns the action that installs it. */
    public Runnable read(JsonFields snapshot) throws MalformedException {
        List<DirectoryEntry> entries = snapshot.list("auctions", ENTRIES_READ_MAX, DirectoryEntry::fromJson);
        HistoryArchive readHistories = HistoryArchive.fromSnapshot(snapshot);
        boolean sharesNodes = snapshot.flagOr("sharesNodes", false);
        boolean isUnited = snapshot.flagOr("united", false);
        Long unbilledForgotten = snapshot.numberOr("unbilledForgotten", null);
        long started = snapshot.number("auctionsStarted");
        return () -> {
            directory.replaceAll(entries, unbilledForgotten);
            duties.restore(sharesNodes, isUnited);
            histories = readHistories;
            auctionsStarted = started;
        };
    }
}
