package org.gavel.protocol.client.requests;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.view.Leads;
import org.gavel.protocol.client.view.SaleResults;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.CheckedIn;
import org.gavel.protocol.ledger.EntryJson;
import org.gavel.protocol.ledger.Gap;
import org.gavel.protocol.ledger.LabCurrency;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.LedgerEntry;
import org.gavel.protocol.ledger.OpenLead;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.ledger.SingleAuctions;
import org.gavel.protocol.messages.RequestKind;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.notation.SaleTitles;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Assembles the ledger from the ring's entries and the results of the sales. It keeps the entries and the finished
 * sales, and follows the running ones, so that reading again transfers only what has changed.
 */
public final class LedgerReader {
    /** Limits the wait for a running sale, so that a sale without an auctioneer does not stop the checkout. */
    static final long SALE_TIMEOUT_MS = 5_000;

    /** The pause before asking again when a node that lags behind has answered. */
    private static final long LAG_PAUSE_MS = 250;
    /** How often that is tried. */
    private static final int LAG_ATTEMPTS = 40;
    /** A node without a manager is asked this often before its warning counts, because an election takes less time. */
    private static final int ELECTION_ATTEMPTS = 6;

    /** The manager sends all finished sales over one link, on which those of a long season do not fit together. */
    private static final int RECORDS_AT_ONCE = 3;

    private static final Gson GSON = new Gson();

    /** The entries that have been read, and the position that follows them. */
    private record Copy(List<LedgerEntry> entries, LedgerPage.Position next) {}

    /**
     * What is known about one auction.
     *
     * @param result null if nothing is known
     * @param gap why purchases may be missing, or null
     */
    private record Part(SaleResult result, Gap gap) {}

    /** The last state of a sale that was read, and its result. */
    private record Known(SaleInfo sale, SaleResult result, List<OpenLead> leads) {
        /** Returns true if only the clock has moved on. A session then returns the same lists, so this is quick. */
        boolean isStill(SaleInfo now) {
            return now.position().seq() == sale.position().seq()
                    && now.phase() == sale.phase()
                    && now.lots().equals(sale.lots())
                    && now.bidders().equals(sale.bidders());
        }
    }

    private final Host host;
    private final ServerCalls calls;
    private final WebDirectoryReader directory;
    private final ReplicaCalls replicas;
    private final Function<String, CompletableFuture<SaleInfo>> sales;
    private final Predicate<String> isReconnecting;
    /** Makes the client forget the finished sales, whose names are out of date. */
    private final Runnable onErased;
    /** The last known state of each sale, by the number of its group, because another ring may reuse a sale's ID. */
    private final Map<Long, Known> known = new HashMap<>();

    private Copy copy = new Copy(List.of(), LedgerPage.Position.START);
    private Copy titleCopy = copy;
    /** Is null until the first reading, because most clients never need the classes of the ledger. */
    private Ledger last;

    /** Is null until the first reading, too. */
    private LabCurrency labCurrency;

    private boolean isLab;

    private WebDirectory lastDirectory = WebDirectory.EMPTY;
    private List<CheckedIn> lastCheckedIn = List.of();
    /** Whether the last reading came with a doubt, so that waiting for a manager is unlikely to help. */
    private boolean doubted;

    public LedgerReader(
            Host host,
            ServerCalls calls,
            WebDirectoryReader directory,
            ReplicaCalls replicas,
            Function<String, CompletableFuture<SaleInfo>> sales,
            Predicate<String> isReconnecting,
            Runnable onErased) {
        this.onErased = onErased;
        this.host = host;
        this.calls = calls;
        this.directory = directory;
        this.replicas = replicas;
        this.sales = sales;
        this.isReconnecting = isReconnecting;
    }

    public CompletableFuture<Ledger> read() {
        return readUpTo(0);
    }

    /** Reads the entries alone. It has a copy of its own, so that a full reading still notices an erasure. */
    public CompletableFuture<String> title() {
        Copy before = titleCopy;
        return calls.call(RequestKind.LEDGER, GSON.toJson(before.next())).thenCompose(body -> {
            LedgerPage page = ReplyJson.read(body, LedgerPage.class);
            titleCopy = extend(before, page);
            return page.more() ? title() : CompletableFuture.completedFuture(Ledger.titleIn(titleCopy.entries()));
        });
    }

    /** Returns how a change that was made for the last reading is stored. */
    Change toStore(Change change) {
        if (change instanceof Change.Charge charge && !charge.isAsked() && isLab && last != null) {
            // A lab has no currency that its manager could give the charge, so the bills decide.
            Amount typed = charge.amount();
            String currency =
                    last.changes().currencyOf(charge.guest(), new TypedAmount(typed.cents(), typed.currency()));
            return new Change.Charge(
                    charge.guest(),
                    charge.title(),
                    currency.isEmpty() ? typed : new Amount(typed.cents(), currency),
                    true);
        }
        Change spelt = change instanceof Change.Charge charge && charge.isAsked() && last != null
                ? inUsualSpelling(charge)
                : change;
        return labCurrency == null ? spelt : labCurrency.toStore(spelt);
    }

    /** Keeps a charge in 'TL' on the bill that is in '₺'. */
    private Change inUsualSpelling(Change.Charge charge) {
        return last.currencies().stream()
                .filter(used -> Currencies.areSame(used, charge.amount().currency()))
                .findFirst()
                .map(used -> new Change.Charge(
                        charge.guest(),
                        charge.title(),
                        new Amount(charge.amount().cents(), used),
                        true))
                .orElse(charge);
    }

    /** Reads a ledger that has at least this many entries. A deposed manager or a read-only node may have fewer. */
    CompletableFuture<Ledger> readUpTo(long entries) {
        return readFrom(copy, entries, LAG_ATTEMPTS);
    }

    /** Each reading extends the copy that it started with, so several may be in flight at once. */
    private CompletableFuture<Ledger> readFrom(Copy before, long minEntries, int attempts) {
        return calls.call(RequestKind.LEDGER, GSON.toJson(before.next())).thenCompose(body -> {
            LedgerPage page = ReplyJson.read(body, LedgerPage.class);
            Copy after = extend(before, page);
            if (!after.next().erasure().equals(before.next().erasure())) {
                known.clear();
                onErased.run();
            }
            if (copy == before || after.entries().size() > copy.entries().size()) {
                copy = after; // A slow answer must not replace the result of a later reading.
            }
            if (page.more()) {
                return readFrom(after, minEntries, attempts);
            }
            boolean mayBeElecting = page.electing() && !doubted && attempts > LAG_ATTEMPTS - ELECTION_ATTEMPTS;
            if (after.entries().size() >= minEntries && !mayBeElecting) {
                doubted = page.doubt() != null;
                return assemble(page, after.entries());
            }
            if (attempts <= 1) {
                throw new NoAnswerException("the nodes that answer are out of date");
            }
            CompletableFuture<Void> pause = new CompletableFuture<>();
            host.schedule(LAG_PAUSE_MS, () -> pause.complete(null));
            return pause.thenCompose(nothing -> readFrom(copy, minEntries, attempts - 1));
        });
    }

    private static Copy extend(Copy before, LedgerPage page) {
        List<LedgerEntry> entries = new ArrayList<>(before.entries().subList(0, page.after()));
        try {
            for (JsonObject entry : page.entries()) {
                entries.add(EntryJson.entry(JsonFields.of(entry, "a ledger entry")));
            }
        } catch (MalformedException e) {
            throw new NoAnswerException("the manager's answer cannot be read: " + e.getMessage());
        }
        return new Copy(entries, page.next());
    }

    private CompletableFuture<Ledger> assemble(LedgerPage page, List<LedgerEntry> entries) {
        List<AuctionInfo> auctions = page.auctions().stream()
                .sorted((a, b) -> Long.signum(a.group() - b.group())) // Groups are numbered in the order of starting.
                .toList();
        known.keySet().retainAll(auctions.stream().map(AuctionInfo::group).toList());
        List<CompletableFuture<Part>> parts = parts(auctions, page);
        CompletableFuture<WebDirectory> web =
                page.hasWebGuests() ? directory.readCurrent() : CompletableFuture.completedFuture(WebDirectory.EMPTY);
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenCombine(
                        web.thenApply(this::checkedIn),
                        (nothing, guests) -> ledger(
                                parts.stream().map(CompletableFuture::join).toList(), page, entries, guests));
    }

    /**
     * Reads the finished sales a few at a time. After a failure the rest go together, so that timeouts do not add up.
     */
    private List<CompletableFuture<Part>> parts(List<AuctionInfo> auctions, LedgerPage page) {
        List<CompletableFuture<Part>> parts = new ArrayList<>();
        Deque<CompletableFuture<Part>> records = new ArrayDeque<>();
        CompletableFuture<Part> failed = new CompletableFuture<>();
        for (AuctionInfo auction : auctions) {
            boolean withoutLots = page.withoutLots().contains(auction.auctionId());
            if (!auction.isSale() || !auction.status().isOver() || withoutLots) {
                parts.add(part(auction, withoutLots));
                continue;
            }
            CompletableFuture<Part> record = records.size() < RECORDS_AT_ONCE
                    ? part(auction, false)
                    : records.remove().applyToEither(failed, turn -> auction).thenCompose(next -> part(next, false));
            records.add(record.thenApply(read -> {
                if (read.gap() != null) {
                    failed.complete(read);
                }
                return read;
            }));
            parts.add(record);
        }
        return parts;
    }

    private List<CheckedIn> checkedIn(WebDirectory web) {
        if (web != lastDirectory) {
            lastDirectory = web;
            lastCheckedIn = List.copyOf(web.guests().stream()
                    .map(guest -> new CheckedIn(guest.uid(), guest.paddle(), guest.name(), guest.blocked()))
                    .toList());
        }
        return lastCheckedIn;
    }

    private Ledger ledger(List<Part> parts, LedgerPage page, List<LedgerEntry> entries, List<CheckedIn> guests) {
        String currency = Objects.requireNonNullElse(page.currency(), "");
        Map<String, String> recorded = page.auctions().stream()
                .filter(auction -> auction.currency() != null)
                .collect(Collectors.toMap(AuctionInfo::auctionId, AuctionInfo::currency, (first, second) -> second));
        List<SaleResult> results = SingleAuctions.inCurrency(
                currency,
                recorded,
                parts.stream().map(Part::result).filter(Objects::nonNull).toList(),
                entries,
                guests);
        isLab = currency.isEmpty();
        labCurrency = LabCurrency.of(currency, results, entries, guests);
        Ledger current =
                (last == null ? Ledger.EMPTY : last).updated(labCurrency.sales(), labCurrency.entries(), guests);
        List<Gap> gaps = new ArrayList<>(parts.stream()
                .filter(part -> part.result() == null
                        || !current.isExcluded(part.result().saleId()))
                .map(Part::gap)
                .filter(Objects::nonNull)
                .toList());
        if (page.doubt() != null) {
            gaps.add(Gap.ofAll(page.doubt()));
        }
        long forgotten = page.forgotten();
        if (forgotten > 0) {
            gaps.add(Gap.ofAll(
                    "The cluster has forgotten its oldest " + (forgotten == 1 ? "auction" : forgotten + " auctions")
                            + ", so those purchases are missing from the bills. Use results that were saved earlier."));
        }
        last = current.withGaps(gaps);
        last = last.withLeads(page.auctions().stream()
                .flatMap(auction -> leads(auction).stream())
                .toList());
        return last;
    }

    private List<OpenLead> leads(AuctionInfo auction) {
        if (!auction.isSale()) {
            return Leads.of(auction);
        }
        Known sale = known.get(auction.group());
        return sale == null || auction.status().isCalledOff() ? List.of() : sale.leads();
    }

    private CompletableFuture<Part> part(AuctionInfo auction, boolean withoutLots) {
        Known cached = known.get(auction.group());
        if (cached != null && cached.result().finished()) {
            return done(cached.result(), null);
        }
        if (withoutLots) {
            return done(
                    new SaleResult(
                            auction.auctionId(), auction.title(), "", 0, false, true, List.of(), List.of(), false),
                    Gap.ofSale(
                            auction.auctionId(),
                            "The cluster does not have the lots of " + SaleTitles.quoted(auction.title())
                                    + ", because the sale "
                                    + (auction.status().isCalledOff() ? "was cancelled" : "is too old")
                                    + ". Its purchases are missing from the bills. Leave the sale out to accept that."));
        }
        if (auction.status().isCalledOff()) {
            return done(null, null);
        }
        if (!auction.isSale()) {
            return done(
                    SaleResults.of(auction),
                    auction.standsStill()
                            ? Gap.ofSale(
                                    auction.auctionId(),
                                    SaleTitles.quoted(auction.title())
                                            + " cannot be reached, so its result may be missing from the bills. "
                                            + "Check that its nodes are running.")
                            : null);
        }
        // A sale that is known to be waiting for its nodes would delay every reading by the whole timeout.
        return auction.standsStill()
                ? readReplicas(auction)
                : fetch(auction)
                        .thenCompose(current ->
                                current ? done(known.get(auction.group()).result(), null) : readReplicas(auction));
    }

    /** Asks the auctioneer, and returns true if the known state is now the current one. */
    private CompletableFuture<Boolean> fetch(AuctionInfo auction) {
        CompletableFuture<Boolean> current = new CompletableFuture<>();
        Host.Cancellable timeout = host.schedule(SALE_TIMEOUT_MS, () -> current.complete(false));
        sales.apply(auction.auctionId()).whenComplete((sale, failure) -> {
            timeout.cancel();
            boolean mayLag = auction.status().isOver() || isReconnecting.test(auction.auctionId());
            current.complete(failure == null && (remember(auction, sale).finished() || !mayLag));
        });
        return current;
    }

    /** Keeps the later of two states. The record of a finished sale is the latest, although its number is lower. */
    private SaleResult remember(AuctionInfo auction, SaleInfo sale) {
        Known before = known.get(auction.group());
        if (before != null && before.isStill(sale)) {
            return before.result();
        }
        return known.merge(
                        auction.group(),
                        new Known(sale, SaleResults.of(sale), Leads.of(sale)),
                        (old, fresh) -> fresh.result().finished()
                                        || !old.result().finished()
                                                && sale.position().seq()
                                                        >= old.sale().position().seq()
                                ? fresh
                                : old)
                .result();
    }

    private CompletableFuture<Part> readReplicas(AuctionInfo auction) {
        Known before = known.get(auction.group());
        return replicas.read(
                        auction, before == null ? 0 : before.sale().position().seq())
                .thenApply(found -> {
                    found.ifPresent(sale -> remember(auction, sale));
                    Known latest = known.get(auction.group());
                    if (latest != null && latest.result().finished()) {
                        return new Part(latest.result(), null);
                    }
                    return new Part(
                            latest == null ? null : SaleResults.interrupted(latest.sale()),
                            Gap.ofSale(
                                    auction.auctionId(),
                                    SaleTitles.quoted(auction.title()) + " cannot be reached, so its "
                                            + (latest == null ? "purchases are" : "latest purchases may be")
                                            + " missing from the bills. Check that its nodes are running."));
                });
    }

    private static CompletableFuture<Part> done(SaleResult result, Gap gap) {
        return CompletableFuture.completedFuture(new Part(result, gap));
    }
}
