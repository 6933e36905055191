package org.gavel.protocol.auction.state;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.auction.AuctionPhase;
import org.gavel.protocol.auction.AuctionRules;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.BidDetails;
import org.gavel.protocol.auction.BidKind;
import org.gavel.protocol.auction.Bidders;
import org.gavel.protocol.auction.CommandId;
import org.gavel.protocol.auction.CommandResult;
import org.gavel.protocol.auction.EndMaximums;
import org.gavel.protocol.auction.EntryKind;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.LotState;
import org.gavel.protocol.auction.NamedCurrency;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Outcome.Result;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.Reason;
import org.gavel.protocol.auction.ReasonCode;
import org.gavel.protocol.auction.Recomputed;
import org.gavel.protocol.auction.RelayedBid;
import org.gavel.protocol.auction.RemovalPreview;
import org.gavel.protocol.auction.RuleSet;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.correction.BidCorrections;
import org.gavel.protocol.auction.history.BidHistory;
import org.gavel.protocol.auction.history.LineRecorder;
import org.gavel.protocol.auction.relay.FirstAnswer;
import org.gavel.protocol.auction.relay.RelayedBids;
import org.gavel.protocol.auction.sale.Amendments;
import org.gavel.protocol.auction.sale.Sale;
import org.gavel.protocol.auction.sale.SaleNews;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * One auction, as the replicated state of its group: equal commands in equal order give equal states and outcomes. Total: whatever the
 * bytes of a command are, it is accepted, rejected or void, and only an accepted one changes anything but the auction's time.
 */
public final class AuctionState implements RelayedBids.Auction {
    /** Auction time is capped far from overflow; no auction gets there. */
    private static final long TIME_MS_MAX = Long.MAX_VALUE / 4;

    private final Bidders bidders = new Bidders();
    private final RelayedBids relayed = new RelayedBids(this, bidders);
    private AuctionTerms terms;
    private AuctionPhase phase = AuctionPhase.PENDING;
    /** The totals of a sale. A single auction has a standing of its own. */
    private Standing totals = Standing.NONE;
    private long timeMs;
    private boolean sold;
    private Reason reason = Reason.NONE;
    /** Once the auction is open, exactly one of these two is not null. */
    private Sale sale;
    private SingleAuction single;
    private final LineRecorder recorder;
    private final BidCorrections corrections;

    /** Creates the state that a node keeps, which includes the history. */
    public AuctionState() {
        this(new BidHistory());
    }

    private AuctionState(BidHistory history) {
        recorder = new LineRecorder(bidders, history);
        corrections = new BidCorrections(recorder);
    }

    /** Creates a client's replica, which has no history and must be given its entries with {@link #follow}. */
    public static AuctionState withoutHistory() {
        return new AuctionState(null);
    }

    /**
     * Applies the command of one committed entry.
     *
     * @param entryTimeMs auction time of the entry; time never goes back
     * @param id          its client is NOBODY for the auctioneer itself
     * @param body        JSON of the command
     */
    public Outcome apply(long entryTimeMs, CommandId id, byte[] body) {
        return apply(entryTimeMs, id, body, 0);
    }

    /** Applies the command that extends from {@code start} to the end of the array, such as the body of a log entry. */
    public Outcome apply(long entryTimeMs, CommandId id, byte[] bytes, int start) {
        return apply(0, entryTimeMs, id, bytes, start);
    }

    /** Applies the command of a log entry. Only this form knows the index, which a repeat of a relayed bid receives as its seq. */
    public Outcome apply(LogEntry entry) {
        return apply(entry, Recomputed.NOTHING);
    }

    /** Applies an entry to a client's replica. The nodes' outcome brings what only the history can tell. */
    public Outcome follow(LogEntry entry, byte[] outcomeOfNodes) {
        return apply(entry, Recomputed.in(outcomeOfNodes));
    }

    private Outcome apply(LogEntry entry, Recomputed ofNodes) {
        corrections.begin(ofNodes);
        return decide(entry.index(), entry.timeMs(), new CommandId(entry.client(), entry.session(), entry.sequence()), entry.bytes(), LogEntry.HEADER_BYTES);
    }

    public Outcome apply(long index, long entryTimeMs, CommandId id, byte[] bytes, int start) {
        corrections.begin(Recomputed.NOTHING);
        return decide(index, entryTimeMs, id, bytes, start);
    }

    private Outcome decide(long index, long entryTimeMs, CommandId id, byte[] bytes, int start) {
        Uid client = id.client();
        timeMs = Math.max(timeMs, Math.min(entryTimeMs, TIME_MS_MAX));
        recorder.begin(index, timeMs, client, bytes, start, phase.isOver());
        if (RelayedBid.isRelayed(bytes, start)) {
            return relayed.apply(index, id, bytes, start);
        }
        AuctionCommand command;
        try {
            command = AuctionCommand.parse(bytes, start);
            Optional<Reason> wrongCurrency = NamedCurrency.rejection(bytes, start);
            if (wrongCurrency.isPresent()) {
                return outcome(command.type(), Result.REJECTED, client, command.kind() == EntryKind.BID ? command.amountCents() : 0, wrongCurrency.get());
            }
        } catch (MalformedException e) {
            return outcome("unknown", Result.REJECTED, client, 0, ReasonCode.MALFORMED_COMMAND.with());
        }
        recorder.onSigned(command.name());
        if (command.holder() != null && !client.isNobody() && isNewHolder(command.holder())) {
            return bidders.admitIfAccepted(command.holder(), () -> say(id, command.word()));
        }
        switch (command.kind()) {
            case BID, MAXIMUM, BUY_NOW -> {
                return client.isNobody() ? foreign(command, client, ReasonCode.CLIENTS_ONLY) : bid(id, command);
            }
            case JOIN -> {
                return client.isNobody() ? foreign(command, client, ReasonCode.CLIENTS_ONLY) : join(client, command.name(), command.paddle());
            }
            case LEAVE -> {
                return client.isNobody() ? foreign(command, client, ReasonCode.CLIENTS_ONLY) : leave(client);
            }
            case OPEN -> {
                return client.isNobody() ? open(command.terms(), command.rules()) : foreign(command, client, ReasonCode.AUCTIONEER_ONLY);
            }
            case CLOSE -> {
                return client.isNobody() ? close() : foreign(command, client, ReasonCode.AUCTIONEER_ONLY);
            }
            case GO_ON -> {
                return client.isNobody() ? goOn(command.rules(), bytes, start) : foreign(command, client, ReasonCode.AUCTIONEER_ONLY);
            }
            case END_MAXIMUMS -> {
                return client.isNobody() ? endMaximums(bytes, start) : foreign(command, client, ReasonCode.AUCTIONEER_ONLY);
            }
            case END_EARLY -> {
                return sale == null ? endEarly(client) : say(id, command.word());
            }
            case AMEND -> {
                return client.isNobody() ? amend(bytes, start) : foreign(command, client, ReasonCode.AUCTIONEER_ONLY);
            }
            default -> {
                if (isInBreak() && !client.isNobody() && command.word().action() == SaleAction.RESUME) {
                    return resume(client);
                }
                return sale == null || client.isNobody() ? outcome("unknown", Result.REJECTED, client, 0,
                        ReasonCode.UNKNOWN_COMMAND.with()) : say(id, command.word());
            }
        }
    }

    private boolean isNewHolder(Participant guest) {
        return sale != null && !guest.uid().isNobody() && bidders.of(guest.uid()) == null && bidders.ofPaddle(guest.paddle()) == null
                && bidders.checkAdmission(guest.uid(), guest.name()).isEmpty();
    }

    private Outcome foreign(AuctionCommand command, Uid client, ReasonCode rule) {
        return outcome(command.type(), Result.REJECTED, client, EntryKind.BID.is(command.type()) ? command.amountCents() : 0, rule.with(command.type()));
    }

    private Outcome open(AuctionTerms opened, RuleSet rules) {
        if (phase != AuctionPhase.PENDING) {
            return outcome("open", Result.VOID, Uid.NOBODY, 0, ReasonCode.ALREADY_OPEN.with());
        }
        terms = opened;
        begin(Standing.opening(opened.item().startPriceCents(), timeMs + opened.durationMs()), rules);
        phase = AuctionPhase.RUNNING;
        return outcome("open", Result.ACCEPTED, Uid.NOBODY, 0, Reason.NONE);
    }

    private void begin(Standing standing, RuleSet rules) {
        boolean isSale = terms != null && terms.item().sale() != null;
        totals = standing;
        sale = isSale ? new Sale(terms, bidders, rules, standing.endsAtMs(), recorder, corrections) : null;
        single = isSale || terms == null ? null : new SingleAuction(terms, bidders, standing, recorder);
    }

    /** Checks that the auction accepts bids and participants at this auction time. */
    private Optional<Reason> checkOpen(long atMs) {
        Standing standing = standing();
        return switch (phase) {
            case PENDING -> Optional.of(ReasonCode.NOT_OPEN_YET.with());
            case CLOSED -> Optional.of((sold ? ReasonCode.CLOSED : ReasonCode.CLOSED_UNSOLD).with(standing.priceCents()));
            case RUNNING -> isBought() ? Optional.of(ReasonCode.BOUGHT.with(standing.priceCents())) : AuctionRules.checkTime(standing.endsAtMs(), clockMs(atMs));
        };
    }

    private Outcome join(Uid client, String name, int paddle) {
        Optional<Reason> refusal = checkOpen(timeMs).or(() -> bidders.checkAdmission(client, name));
        if (refusal.isPresent()) {
            return outcome("join", Result.REJECTED, client, 0, refusal.get());
        }
        Participant joined = sale == null ? bidders.admitted(client, name, false) : bidders.admittedWithPaddle(client, name, paddle);
        bidders.put(joined);
        recorder.onNamed(joined);
        if (sale != null) {
            sale.rename(joined);
        } else {
            single.rename(joined);
        }
        return outcome("join", Result.ACCEPTED, client, 0, Reason.NONE);
    }

    private Outcome leave(Uid client) {
        Participant leaver = bidders.of(client);
        if (leaver != null && (sale == null || leaver.bids() == 0)) {
            bidders.remove(client); // whoever bid for a lot may have a bill to come
        }
        if (leaver == null) {
            return outcome("leave", Result.REJECTED, client, 0, ReasonCode.NOT_A_PARTICIPANT.with());
        }
        // A leader's bid stands: leaving takes back no bid.
        return Outcome.of("leave", Result.ACCEPTED, client, leaver.name(), 0, standing(), false, "");
    }

    /** Applies a bid, a maximum or a buy-now. */
    @Override
    public Outcome bid(CommandId id, AuctionCommand command) {
        if (sale != null) {
            return say(id, command.word() == null ? SaleWord.bid(BidKind.ofType(command.type()), "", command.amountCents(), 0) : command.word());
        }
        // An auction that is not open yet has no terms, and needs none to reject the bid.
        SingleAuction auction = single != null ? single : new SingleAuction(null, bidders, totals, recorder);
        return told(auction.bid(id, command, timeMs, checkOpen(timeMs)), id.client());
    }

    /** What is said to a sale of many lots. */
    private Outcome say(CommandId id, SaleWord word) {
        Optional<Reason> closed = checkOpen(timeMs);
        CommandResult ruling = closed.isPresent() ? CommandResult.rejected(word, null, null, closed.get()) : sale.apply(id, word, timeMs);
        terms = sale.auctionTerms();
        if (ruling.announced() == SaleAction.END) {
            return finish();
        }
        return told(ruling, id.client(), ruling.announced() == null ? word.type() : ruling.announced().word());
    }

    private Outcome told(CommandResult ruling, Uid by) {
        return told(ruling, by, ruling.announced().word());
    }

    /** Of a lot the standing is that lot's; of the whole sale that of all lots together. */
    private Outcome told(CommandResult ruling, Uid by, String type) {
        totals = sale == null ? totals : sale.standing(totals.endsAtMs());
        Participant bidder = ruling.bidder() != null ? ruling.bidder() : bidders.of(by);
        Uid whose = ruling.bidder() != null ? ruling.bidder().uid() : by;
        Participant leader = ruling.lot() == null ? null : bidders.of(ruling.lot().standing().leader());
        return new Outcome(type, ruling.accepted() ? Result.ACCEPTED : Result.REJECTED, whose,
                bidder != null ? bidder.shownName() : whose.isNobody() ? "" : whose.shortForm(), ruling.amountCents(), ruling.lot() == null ? standing() : ruling.lot().standing(), false,
                ruling.reason(), CommandId.NONE, ruling.lot() == null ? "" : ruling.lot().lot().number(), leader == null ? 0 : leader.paddle(), ruling.details());
    }

    /**
     * Returns the auctioneer's command after an interruption. The one that upgrades a sale carries this replica's history. Each replica has made its own from
     * wherever its old log began, and from now on prices depend on it.
     */
    public byte[] goOnCommand() {
        return sale == null || !sale.predatesHistory() ? AuctionCommand.goOn()
                : JsonFields.bytes(Json.object("type", EntryKind.GO_ON.word(), RuleSet.FIELD, RuleSet.CURRENT.number(), "history", history().encode()));
    }

    private Outcome goOn(RuleSet rules, byte[] bytes, int start) {
        if (sale == null || phase != AuctionPhase.RUNNING) {
            return outcome("go-on", Result.VOID, Uid.NOBODY, 0, ReasonCode.NOTHING_TO_EXTEND.with());
        }
        try {
            if (sale.predatesHistory()) {
                recorder.adoptFrom(bytes, start);
            }
        } catch (MalformedException e) {
            return outcome("unknown", Result.REJECTED, Uid.NOBODY, 0, ReasonCode.MALFORMED_COMMAND.with());
        }
        sale.goOn(rules, timeMs);
        return outcome("go-on", Result.ACCEPTED, Uid.NOBODY, 0, Reason.NONE);
    }

    private Outcome endMaximums(byte[] bytes, int start) {
        Uid bidder;
        try {
            bidder = EndMaximums.parse(bytes, start).bidder();
        } catch (MalformedException e) {
            return outcome("unknown", Result.REJECTED, Uid.NOBODY, 0, ReasonCode.MALFORMED_COMMAND.with());
        }
        if (phase != AuctionPhase.RUNNING) {
            return notRunning(EndMaximums.TYPE);
        }
        if (sale != null) {
            sale.endMaximums(bidder);
        } else {
            single.endMaximums(bidder);
        }
        return outcome(EndMaximums.TYPE, Result.ACCEPTED, Uid.NOBODY, 0, Reason.NONE);
    }

    private Outcome amend(byte[] bytes, int start) {
        if (sale == null || phase != AuctionPhase.RUNNING) {
            return notRunning(Amendments.TYPE);
        }
        try {
            sale.amend(Amendments.fromJson(JsonFields.parse(Arrays.copyOfRange(bytes, start, bytes.length), "the command")));
            return told(CommandResult.done(null), Uid.NOBODY, Amendments.TYPE);
        } catch (MalformedException e) {
            return outcome("unknown", Result.REJECTED, Uid.NOBODY, 0, ReasonCode.MALFORMED_COMMAND.with());
        }
    }

    /** Returns true if this is a running sale that these amendments would change. */
    public boolean lacks(Amendments amendments) {
        return sale != null && phase == AuctionPhase.RUNNING && sale.lacks(amendments);
    }

    private Outcome notRunning(String type) {
        return outcome(type, Result.VOID, Uid.NOBODY, 0, (phase == AuctionPhase.PENDING ? ReasonCode.NOT_OPEN_YET : ReasonCode.ALREADY_CLOSED).with());
    }

    private Outcome close() {
        if (phase == AuctionPhase.RUNNING && sale != null) {
            CommandResult ruling = timeMs < standing().endsAtMs() ? sale.tick(timeMs) : sale.closeOne(timeMs);
            if (ruling != null) {
                return told(ruling, Uid.NOBODY);
            }
            if (sale.isDone()) {
                return finish();
            }
        }
        if (phase != AuctionPhase.RUNNING) {
            return notRunning("close");
        }
        if (isInBreak() || timeMs < standing().endsAtMs()) {
            return outcome("close", Result.VOID, Uid.NOBODY, 0, ReasonCode.CLOSE_TOO_EARLY.with(timeMs, standing().endsAtMs()));
        }
        return finish();
    }

    /**
     * Puts a running auction of one item into a break, in which its clock stops and nobody can bid. No command does this: a restore
     * applies it to the state that begins the new log. An auction whose time is up is left to close.
     */
    public void beginBreak(long atMs) {
        if (single != null && !isInBreak() && checkOpen(Math.max(timeMs, atMs)).isEmpty()) {
            timeMs = Math.max(timeMs, atMs);
            single.beginBreak(timeMs);
        }
    }

    /** Anybody may end the break, because the seller's key may have been lost with the computer that the backup replaces. */
    private Outcome resume(Uid client) {
        single.resume(timeMs);
        return outcome(SaleAction.RESUME.word(), Result.ACCEPTED, client, 0, Reason.NONE);
    }

    /** Returns true if this is an auction of one item in a break. */
    public boolean isInBreak() {
        return single != null && single.isInBreak();
    }

    /** Returns the time against which {@link Standing#endsAtMs} is measured. It stops during a single auction's break. */
    public long clockMs(long auctionTimeMs) {
        return isInBreak() ? single.pausedAtMs() : auctionTimeMs;
    }

    private Outcome endEarly(Uid client) {
        Optional<Reason> refusal = checkOpen(timeMs).or(() -> AuctionRules.checkSeller(terms, client));
        if (refusal.isPresent()) {
            return outcome(EntryKind.END_EARLY.word(), Result.REJECTED, client, 0, refusal.get());
        }
        single.endEarly(timeMs);
        return finish();
    }

    private Outcome finish() {
        phase = AuctionPhase.CLOSED;
        if (sale != null) {
            totals = sale.standing(timeMs);
            reason = sale.summary();
        } else {
            Optional<Reason> unsold = single.finish();
            sold = unsold.isEmpty();
            reason = unsold.orElse(Reason.NONE);
        }
        recorder.onFinished(Stream.concat(Stream.of(terms.seller()), sale == null ? Stream.empty() : sale.clerks().stream()).toList());
        return outcome("closed", Result.ACCEPTED, Uid.NOBODY, 0, reason);
    }

    /** Records a bid that the auctioneer has refused because its guest is blocked. */
    @Override
    public void onBlocked(RelayedBid bid) {
        Optional<String> number = sale == null ? Optional.of("") : lot(bid.lot()).map(lot -> lot.lot().number());
        number.ifPresent(lot -> recorder.onRefused(lot, bid.command().word(), new Participant(bid.guest(), bid.name(), 0, bid.paddle()), ReasonCode.GUEST_BLOCKED.with()));
    }

    /** Returns the history, which callers must not change, or null in a client's replica. */
    public BidHistory history() {
        return recorder.history();
    }

    /** See {@link LineRecorder#restedSinceMs}. */
    public OptionalLong restedSinceMs(long auctionTimeMs, long wallClockMs) {
        return recorder.restedSinceMs(auctionTimeMs, wallClockMs);
    }

    /** Returns what the last entry has worked out from the history. */
    public Recomputed recomputed() {
        return corrections.result();
    }

    /** Says what removing a paddle's bids would do. It needs the history. */
    public RemovalPreview previewRemoval(int paddle) {
        return sale == null ? history().previewRemoval(List.of(), paddle) : sale.previewRemoval(paddle, timeMs);
    }

    /** Says what undoing a paddle's last command on one lot would do. It needs the history. */
    public RemovalPreview previewUndo(String lot, int paddle) {
        return sale == null ? new RemovalPreview(List.of(), List.of()) : sale.previewUndo(lot, paddle);
    }

    @Override
    public Outcome outcome(String type, Result result, Uid by, long amountCents, Reason why) {
        return outcome(type, result, by, amountCents, why, EntryKind.CLOSED.is(type) ? highBid().details() : BidDetails.NONE);
    }

    private Outcome outcome(String type, Result result, Uid by, long amountCents, Reason why, BidDetails details) {
        Participant participant = bidders.of(by);
        String name = participant != null ? participant.name() : by.isNobody() ? "" : by.shortForm();
        return new Outcome(type, result, by, name, amountCents, standing(), sold && EntryKind.CLOSED.is(type), why,
                EntryKind.CLOSED.is(type) ? leadingBid() : CommandId.NONE, "", 0, details);
    }

    /** When the auctioneer has to say that it is time, in auction time: this auction ends then, or one of its lots does, or the next one comes. */
    public long dueAtMs() {
        if (isInBreak()) {
            return Long.MAX_VALUE;
        }
        return sale == null ? standing().endsAtMs() : Math.min(standing().endsAtMs(), sale.dueAtMs());
    }

    /** True if it sells many lots. */
    @Override
    public boolean isSale() {
        return sale != null;
    }

    /** Returns true if this is a sale of many lots and the client is one of its clerks. */
    public boolean isClerk(Uid client) {
        return sale != null && sale.isClerk(client);
    }

    /**
     * Returns the maximum of this bidder, or 0 if the bidder is not winning or has none. Nobody else may be shown it.
     *
     * @param lot the lot's number; an auction of one item ignores it
     */
    public long maximumOf(Uid bidder, String lot) {
        return sale != null ? sale.maximumOf(bidder, lot) : single != null ? single.maximumOf(bidder) : 0;
    }

    /** Returns the bidders who have a maximum, or whose maximum an undo or a restored lot would bring back. */
    public List<Uid> maximumHolders() {
        return sale != null ? sale.maximumHolders() : single != null ? single.maximumHolders() : List.of();
    }

    /** Returns true if the single item was bought at its buy-now price. The auction then waits only for its close. */
    public boolean isBought() {
        return highBid().bought();
    }

    /** Passes the present news of each guest whose news the last step of a sale has changed. */
    public void forChangedNews(BiConsumer<Uid, List<SaleNews.Item>> action) {
        if (sale != null) {
            sale.forChangedNews(action);
        }
    }

    /** Returns a lot of a sale of many lots. */
    @Override
    public Optional<LotState> lot(String number) {
        return Optional.ofNullable(sale == null ? null : sale.lot(number));
    }

    /** Returns the answer that is remembered under the guest and the key of this bid. */
    public Optional<FirstAnswer> answerTo(RelayedBid bid) {
        return relayed.answerTo(bid);
    }

    /** Null while pending. */
    public AuctionTerms terms() {
        return terms;
    }

    public AuctionPhase phase() {
        return phase;
    }

    public Standing standing() {
        return single != null ? single.standing() : totals;
    }

    private HighBid highBid() {
        return single != null ? single.highBid() : HighBid.PLAIN;
    }

    private CommandId leadingBid() {
        return single != null ? single.leadingBid() : CommandId.NONE;
    }

    /** Auction time of the latest entry applied, ms since open. */
    public long timeMs() {
        return timeMs;
    }

    public boolean sold() {
        return sold;
    }

    public Optional<Participant> participant(Uid uid) {
        return Optional.ofNullable(bidders.of(uid));
    }

    /** In the order of their joining. */
    public List<Participant> participants() {
        return bidders.list();
    }

    /** The result as the INM stores it: the outcome of the entry that ended the auction; empty while it runs. */
    public Optional<Outcome> result() {
        return phase.isOver() ? Optional.of(outcome("closed", Result.ACCEPTED, Uid.NOBODY, 0, reason)) : Optional.empty();
    }

    /** The same as JSON; of a sale of many lots with what became of each. Null while it runs. */
    public String resultJson() {
        if (!phase.isOver()) {
            return null;
        }
        String json = new String(result().orElseThrow().toJson(), StandardCharsets.UTF_8);
        return sale == null ? json : SaleRecord.with(json, snapshot().asRecord().toJson());
    }

    /** Returns the time on the lots' clock, which stops while a sale is paused. */
    public long lotTimeMs(long auctionTimeMs) {
        return sale == null ? clockMs(auctionTimeMs) : sale.lotTime(auctionTimeMs);
    }

    public AuctionSnapshot snapshot() {
        return new AuctionSnapshot(terms, phase, standing(), leadingBid(), timeMs, sold, reason, participants(), sale == null ? null : sale.snapshot(), highBid(),
                relayed.snapshot(), single == null ? -1 : single.pausedAtMs());
    }

    /** Puts a snapshot's state in place of the present one. The history then has only the bids that the snapshot names. */
    public void restore(AuctionSnapshot snapshot) {
        restore(snapshot, null);
    }

    /** Restores a snapshot together with its history, unless that is null. */
    public void restore(AuctionSnapshot snapshot, BidHistory history) {
        recorder.restore(() -> history != null ? history : OlderHistory.of(snapshot));
        terms = snapshot.terms();
        phase = snapshot.phase();
        timeMs = snapshot.timeMs();
        sold = snapshot.sold();
        reason = snapshot.reason();
        bidders.replaceAll(snapshot.participants());
        relayed.restore(snapshot.guests());
        begin(snapshot.standing(), RuleSet.FORMAT_7);
        if (single != null) {
            single.restore(snapshot);
        } else if (snapshot.sale() != null) {
            sale.restore(snapshot.sale());
        }
    }
}
