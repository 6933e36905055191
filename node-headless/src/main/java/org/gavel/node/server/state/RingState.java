package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.gavel.node.catalogue.ItemCatalogue;
import org.gavel.node.server.context.MembershipPolicy;
import org.gavel.node.server.membership.RingMachine;
import org.gavel.node.server.membership.ViewPayload;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.GivenNames;
import org.gavel.protocol.ring.Duty;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The ring's replicated state: its view, the catalogue, the directory of auctions (protocol.md section 8). Total: whatever the bytes of
 * an entry are, it is accepted or rejected with a sentence, never thrown at. Every change of an item compares the auction id.
 */
public final class RingState implements RingMachine {
    /** A ring whose nodes are shared runs at most this many auctions, because one computer may have to hold them all. */
    public static final int SHARED_AUCTIONS_MAX = 16;

    /** An auction's group number has the generation of its ring above this many bits. */
    static final int GENERATION_SHIFT = 24;
    private static final int ENTRIES_READ_MAX = ResultLimits.DEFAULTS.unbilledMax() + ResultLimits.DEFAULTS.billedMax() + ItemCatalogue.ITEMS_MAX + RingView.MEMBERS_MAX;
    private static final String MERGING = "this ring is merging with another ring of the cluster; try again in a moment";

    private final ItemStock items = new ItemStock();
    private final AuctionDirectory directory;
    private HistoryArchive histories = new HistoryArchive();
    private final ClaimRules claims = new ClaimRules(this);
    private final AuctionLifecycle course;
    private final OwnedNames people = new OwnedNames();
    private final OwnedNames machines = new OwnedNames();
    private final OperatorLog operators = new OperatorLog();
    private final RequestAnswers answers = new RequestAnswers();
    private LedgerEntries ledger = new LedgerEntries();
    private CheckoutDesk checkoutDesk = new CheckoutDesk();
    private EventPaddles paddles = new EventPaddles();
    private ExternalItems external = new ExternalItems();
    private WebState web = new WebState(Map.of());
    private RingView view = RingView.NONE;
    private boolean founded;
    private boolean dissolved;
    private boolean sharesNodes;
    private boolean united;
    private long auctionsStarted;
    private String erasure = "";

    public RingState() {
        this(ResultLimits.DEFAULTS);
    }

    /** Creates a state with smaller limits, for tests. All replicas of a ring must have the same ones. */
    public RingState(ResultLimits limits) {
        directory = new AuctionDirectory(limits);
        course = new AuctionLifecycle(directory, items, claims);
    }

    @Override
    public byte[] apply(LogEntry entry) {
        if (united) {
            paddles.onGeneration(EpochGeneration.of(entry.epoch()));
        }
        return switch (entry.kind()) {
            case CONFIG -> configure(entry).toJson();
            case COMMAND -> apply(entry.body()).toJson();
            case EMPTY -> RingOutcome.accepted("config").toJson();
        };
    }

    /** A payload that is no view leaves the view as it was. */
    private RingOutcome configure(LogEntry entry) {
        try {
            view = ViewPayload.in(entry);
            web.onView(view);
            assignAllMembers();
            return RingOutcome.accepted("config");
        } catch (MalformedException e) {
            return new RingOutcome("config", false, "", 0, "", false, e.getMessage());
        }
    }

    /** Applies the body of a command. */
    RingOutcome apply(byte[] body) {
        RingCommand command;
        try {
            command = RingCommand.parse(body);
        } catch (MalformedException e) {
            return RingOutcome.rejected("unknown", e.getMessage());
        }
        RingOutcome outcome = apply(command);
        external.update(items, directory);
        if (command instanceof RingCommand.Claim || command instanceof RingCommand.Activated || command instanceof RingCommand.Unite) {
            assignAllMembers();
        }
        return outcome;
    }

    private RingOutcome apply(RingCommand command) {
        return switch (command.type()) {
            case "catalogue" -> fill((RingCommand.Catalogue) command);
            case "connect" -> connect();
            case "discharge" -> external.discharge((RingCommand.Discharge) command, items);
            case "stock" -> once(((RingCommand.Stock) command).requestId(), command, () -> stock((RingCommand.Stock) command));
            case "founded" -> found();
            case "share" -> share();
            case "unite" -> unite();
            case "retire" -> retire((RingCommand.Retire) command);
            case "claim" -> once(((RingCommand.Claim) command).start().requestId(), command, () -> claim((RingCommand.Claim) command));
            case "refuse" -> once(((RingCommand.Refuse) command).requestId(), command, () -> refuse((RingCommand.Refuse) command));
            case "release" -> once(((RingCommand.Release) command).requestId(), command, () -> release((RingCommand.Release) command));
            case "elect" -> course.elect((RingCommand.Elect) command);
            case "activated" -> course.activate((RingCommand.Activated) command);
            case "members" -> course.regroup((RingCommand.Members) command);
            case "lapse" -> course.lapse((RingCommand.Lapse) command);
            case "settle" -> course.settle((RingCommand.Settle) command, histories);
            case "late" -> histories.addLate((RingCommand.Late) command);
            case "retitle" -> course.retitle((RingCommand.Retitle) command);
            case "freed" -> course.free((RingCommand.Freed) command);
            case "name" -> once(((RingCommand.Name) command).requestId(), command, () -> name((RingCommand.Name) command));
            case "said" -> write((RingCommand.Said) command);
            case "enter" -> once(((RingCommand.Enter) command).requestId(), command, () -> enter((RingCommand.Enter) command));
            case "desk" -> once(((RingCommand.Desk) command).requestId(), command, () -> outcome(command, checkoutDesk.apply((RingCommand.Desk) command)));
            case "paddle" -> allot((RingCommand.Paddle) command);
            case "reserve" -> once(((RingCommand.Reserve) command).requestId(), command, () -> reserve((RingCommand.Reserve) command));
            case "erase" -> once(((RingCommand.Erase) command).requestId(), command, () -> erase((RingCommand.Erase) command));
            case "web" -> changeWeb((RingCommand.Web) command);
            case "dissolve" -> dissolve();
            default -> throw new IllegalStateException("a parsed command has no handler");
        };
    }

    /** A client's request that comes again gets its auction, or the answer that it had. */
    private RingOutcome once(String requestId, RingCommand command, Supplier<RingOutcome> rule) {
        Optional<RingOutcome> before = directory.byRequest(requestId).map(auction -> RingOutcome.repeated(command.type(), auction))
                .or(() -> answerTo(requestId, command.type()));
        if (before.isPresent()) {
            return before.get();
        }
        RingOutcome outcome = rule.get();
        if (directory.byRequest(requestId).isEmpty()) {
            answers.put(requestId, outcome);
        }
        return outcome;
    }

    private RingOutcome refuse(RingCommand.Refuse command) {
        RingOutcome outcome = RingOutcome.rejected("refuse", command.reason());
        answers.put(command.requestId(), outcome, command.code());
        return outcome;
    }

    /** Returns the code with which a request was refused. */
    public RefusalCode refusalCodeOf(String requestId) {
        return answers.refusalCodeOf(requestId);
    }

    private RingOutcome fill(RingCommand.Catalogue command) {
        if (hasCatalogue()) {
            return RingOutcome.rejected(command.type(), "the catalogue has already been loaded; only the first one is used");
        }
        try {
            items.fill(command);
            return RingOutcome.accepted(command.type());
        } catch (IllegalArgumentException e) {
            return RingOutcome.rejected(command.type(), e.getMessage());
        }
    }

    private RingOutcome connect() {
        if (hasCatalogue()) {
            return RingOutcome.rejected("connect", "the cluster already has a catalogue");
        }
        external.use();
        return RingOutcome.accepted("connect");
    }

    private RingOutcome stock(RingCommand.Stock command) {
        if (dissolved) {
            return RingOutcome.rejected(command.type(), MERGING);
        }
        if (external.isUsed()) {
            return RingOutcome.rejected(command.type(), "this cluster keeps its items in a database");
        }
        try {
            answers.putResult(command.requestId(), new ItemRules(items).apply(command.change(), command.owner()));
            return RingOutcome.accepted(command.type());
        } catch (IllegalArgumentException e) {
            return RingOutcome.rejected(command.type(), e.getMessage());
        }
    }

    private RingOutcome found() {
        founded = true;
        return RingOutcome.accepted("founded");
    }

    private RingOutcome share() {
        sharesNodes = true;
        return RingOutcome.accepted("share");
    }

    /** The first acceptors of an older sale may have been replaced long ago, so none of them may begin its log again. */
    private RingOutcome unite() {
        if (!united) {
            auctionsRunning().stream().filter(e -> e.stage() == AuctionStage.RUNNING).forEach(e -> directory.put(e.servedBy(view.nodes(), List.of())));
        }
        united = true;
        sharesNodes = true;
        return RingOutcome.accepted("unite");
    }

    private void assignAllMembers() {
        if (united) {
            directory.all().stream().filter(DirectoryEntry::isBusy).forEach(e -> directory.put(e.servedBy(view.nodes(), e.group().acceptors())));
        }
    }

    private RingOutcome retire(RingCommand.Retire command) {
        web.retire(command.nodes());
        return RingOutcome.accepted(command.type());
    }

    private RingOutcome name(RingCommand.Name command) {
        OwnedNames names = command.isMachine() ? machines : people;
        Optional<String> refusal = command.isMoved() ? Optional.empty() : names.refusal(command.owner());
        if (refusal.isEmpty()) {
            names.put(command.owner());
        }
        return outcome(command, refusal);
    }

    private RingOutcome enter(RingCommand.Enter command) {
        Optional<String> refusal = dissolved ? Optional.of(MERGING) : directory.refusal(command.change()).or(() -> ledger.append(command));
        if (refusal.isEmpty()) {
            directory.onEntry(command.change());
        }
        if (refusal.isEmpty() && command.change() instanceof Change.Naming naming) {
            GivenNames.of(naming).forEach(web::onNameGiven);
        } else if (refusal.isEmpty() && ledger.revokesNames(command.change())) {
            web.onNamesGiven(ledger.givenNames());
        }
        return outcome(command, refusal);
    }

    private RingOutcome allot(RingCommand.Paddle command) {
        return outcome(command, paddlesFor(command.kept()).allot(command.bidder()));
    }

    private RingOutcome reserve(RingCommand.Reserve command) {
        paddles.reserve(command.paddles());
        return outcome(command, Optional.empty());
    }

    private EventPaddles paddlesFor(KeptPaddles kept) {
        paddles.reserve(kept.in(ledger));
        return paddles;
    }

    /** Check-ins keep no answer, because a few hundred of them would displace the answers that other clients still wait for. */
    private RingOutcome changeWeb(RingCommand.Web command) {
        Supplier<RingOutcome> rule = () -> outcome(command, dissolved ? Optional.of(MERGING)
                : web.apply(command.change(), paddlesFor(command.kept()), view));
        String currency = eventCurrency();
        RingOutcome outcome = command.change().isIdempotent() ? rule.get() : once(command.requestId(), command, rule);
        if (!eventCurrency().equals(currency)) {
            followEventCurrency();
        }
        return outcome;
    }

    private String eventCurrency() {
        return web.event().get(EventField.CURRENCY);
    }

    /** An event has one currency. Elsewhere, an item keeps the one in which it was entered. */
    private String currencyOf(Item item) {
        return eventCurrency().isEmpty() ? item.currencyOrEmpty() : eventCurrency();
    }

    /** An organiser can still correct the event's currency while its running auctions have no bids. Those that are over keep theirs. */
    private void followEventCurrency() {
        auctionsRunning().stream().filter(e -> e.assignment().currency() != null).forEach(e -> directory.put(e.withCurrency(currencyOf(e.assignment().item()))));
    }

    private RingOutcome erase(RingCommand.Erase command) {
        Optional<String> refusal = NameEraser.refusal(directory.all());
        if (refusal.isEmpty()) {
            try {
                restore(JsonFields.bytes(NameEraser.erase(toJson())));
                web.onNamesErased();
                erasure = command.erasure();
            } catch (MalformedException e) {
                return RingOutcome.rejected(command.type(), "no name was erased, because " + e.getMessage());
            }
        }
        return outcome(command, refusal);
    }

    private static RingOutcome outcome(RingCommand command, Optional<String> refusal) {
        return refusal.map(reason -> RingOutcome.rejected(command.type(), reason)).orElseGet(() -> RingOutcome.accepted(command.type()));
    }

    private RingOutcome write(RingCommand.Said command) {
        operators.add(command.word());
        return RingOutcome.accepted(command.type());
    }

    private RingOutcome dissolve() {
        if (hasUsersData()) {
            return RingOutcome.rejected("dissolve", "this ring has held auctions and cannot be dissolved");
        }
        dissolved = true;
        return RingOutcome.accepted("dissolve");
    }

    /** Why this start would be refused however many nodes were idle; empty if it would not. */
    public Optional<String> startRefusal(RingCommand.Start start) {
        return Optional.ofNullable(claims.itemRefusal(start)).or(() -> directory.refusal(start.sale() != null));
    }

    private RingOutcome claim(RingCommand.Claim command) {
        // A claim sequenced behind the dissolution would sell in a ring that nobody asks any more.
        String refusal = dissolved ? MERGING : claims.refusal(command);
        RingCommand.Start start = command.start();
        if (refusal == null && command.keepsBills()) {
            directory.keepBills();
            refusal = directory.refusal(start.sale() != null).orElse(null);
        }
        if (refusal != null) {
            return RingOutcome.rejected(command.type(), refusal);
        }
        CatalogueItem item = items.item(start.itemId()).orElseGet(() -> CatalogueItem.available(start.row() == null ? start.sale() : start.row()));
        auctionsStarted++;
        Assignment assignment = new Assignment(start.itemId() + "-" + auctionsStarted, groupNumber(),
                item.item().withPrices(start.startPriceCents(), start.reserveCents()), start.seller(), start.sellerName(), start.durationMs(),
                start.requestId(), command.keepsBills() && start.sale() == null ? currencyOf(item.item()) : null);
        DirectoryEntry entry = new DirectoryEntry(assignment,
                new DirectoryEntry.Group(command.members(), command.acceptors(), List.of(), List.of(), Uid.NOBODY, 0), AuctionStage.ASSIGNED, false, "", "");
        items.claim(item, entry.auctionId());
        if (start.row() != null) {
            external.hold(assignment, view.id().foundation());
        }
        directory.put(entry);
        return RingOutcome.accepted(command.type(), entry);
    }

    /** Whom an operator forgot may count on from the same auction: its group is another one. */
    private long groupNumber() {
        return view.id().foundation() + (EpochGeneration.of(view.id().epoch()) << GENERATION_SHIFT) + 1 + auctionsStarted;
    }

    private RingOutcome release(RingCommand.Release command) {
        CatalogueItem item = items.item(command.itemId()).orElse(null);
        if (item == null) {
            return RingOutcome.rejected(command.type(), ClaimRules.unknownItem(command.itemId()));
        }
        if (item.status() != ItemStatus.CLAIMED) {
            return RingOutcome.rejected(command.type(), item.status() == ItemStatus.SOLD
                    ? "item '" + command.itemId() + "' was sold in " + item.auctionId() + "; a sold item cannot be released"
                    : "item '" + command.itemId() + "' is already available; there is nothing to release");
        }
        items.release(item);
        DirectoryEntry entry = directory.byId(item.auctionId()).orElse(null);
        if (entry == null) {
            return RingOutcome.accepted(command.type());
        }
        if (!entry.stage().isOver()) {
            entry = entry.withResult(AuctionStage.CANCELLED, DirectoryEntry.cancelled("released by the operator")).asFreed();
            directory.put(entry);
        }
        return RingOutcome.accepted(command.type(), entry);
    }

    /** The installed view. */
    @Override
    public RingView view() {
        return view;
    }

    /** True once the founding view had enough members. */
    public boolean founded() {
        return founded;
    }

    /** True once it was agreed that this foundation ends: no auction starts in it any more. */
    public boolean dissolved() {
        return dissolved;
    }

    /** True once any auction was started, or the ledger, an item, a guest or a picture was changed, in this foundation: it never dissolves into another. */
    @Override
    public boolean hasUsersData() {
        return auctionsStarted > 0 || ledger.size() > 0 || items.isChanged() || web.hasLastingData();
    }

    /** Returns true if applying the entry may make {@link #hasUsersData} true. */
    @Override
    public boolean isUsersData(LogEntry entry) {
        try {
            RingCommand command = entry.kind() == LogEntry.Kind.COMMAND ? RingCommand.parse(entry.body()) : null;
            return command instanceof RingCommand.Claim || command instanceof RingCommand.Enter || command instanceof RingCommand.Stock
                || command instanceof RingCommand.Web web && !(web.change() instanceof WebChange.Announce || web.change() instanceof WebChange.Withdraw);
        } catch (MalformedException e) {
            return false; // The entry will be rejected.
        }
    }

    @Override
    public boolean isPreferredManager(NodeRef node, MembershipPolicy policy) {
        return switch (policy) {
            case LAB -> auctionOf(node.uid()).isEmpty();
            case EVENT -> web.event().isVoter(node.uid());
        };
    }

    /** Returns the ID of the latest erasure of names, or an empty string if there was none. */
    public String erasure() {
        return erasure;
    }

    public ExternalItems external() {
        return external;
    }

    public LedgerEntries ledger() {
        return ledger;
    }

    public CheckoutDesk checkoutDesk() {
        return checkoutDesk;
    }

    public EventPaddles paddles() {
        return paddles;
    }

    public WebState web() {
        return web;
    }

    /** Returns the guest who may bid from a phone with this paddle. */
    public Optional<WebGuest> webGuest(int paddle) {
        return paddles.holder(paddle).flatMap(web::guest);
    }

    /** Returns the changes of the web directory that a client at this position lacks. */
    public DirectoryPage webPage(DirectoryPage.Position known) {
        return web.page(known, view.id());
    }

    /** Returns the key of the user who added an item, or an empty string if the item has no owner. */
    public String ownerOfItem(String itemId) {
        return items.ownerOf(itemId);
    }

    /** Returns how many auctions that may have had bills are missing from the directory. Only versions before 0.8 dropped those. */
    public long auctionsForgotten() {
        return auctionsStarted - directory.all().size() - directory.unbilledForgotten();
    }

    /** False until an INM has put its items into the log. */
    public boolean hasCatalogue() {
        return external.isUsed() || items.isLoaded();
    }

    /** In the order of the catalogue. */
    public List<CatalogueItem> items() {
        return items.all();
    }

    public Optional<CatalogueItem> item(String itemId) {
        return items.item(itemId);
    }

    /** Returns the item's place in the catalogue's order, from 1. It never changes and is never reused. */
    public long positionOf(String itemId) {
        return items.positionOf(itemId);
    }

    /** Returns the result of an accepted change of the catalogue: see {@link ItemRules#apply}. */
    public String resultOf(String requestId) {
        return answers.resultOf(requestId);
    }

    public List<Item> availableItems() {
        return items.available();
    }

    /** All that are known, in the order of their claims. */
    public List<DirectoryEntry> auctions() {
        return directory.all();
    }

    /** Bidders' names in a closed cluster; none are owned in an open one. */
    public OwnedNames people() {
        return people;
    }

    /** The same of nodes that were given one. */
    public OwnedNames machines() {
        return machines;
    }

    public OperatorLog operators() {
        return operators;
    }

    /** Assigned or running. */
    public List<DirectoryEntry> auctionsRunning() {
        return directory.all().stream().filter(e -> !e.stage().isOver()).toList();
    }

    public Optional<DirectoryEntry> auction(String auctionId) {
        return directory.byId(auctionId);
    }

    /** Returns the IDs of the recently accepted requests that another history of this ring lacks. */
    public Set<String> requestsMissingIn(RingState other) {
        return answers.missingIn(other.answers);
    }

    /** Returns the histories of the auctions that are over. */
    public HistoryArchive histories() {
        return histories;
    }

    public Optional<DirectoryEntry> auctionOfGroup(long group) {
        return directory.all().stream().filter(e -> e.assignment().group() == group).findFirst();
    }

    public Optional<DirectoryEntry> auctionOfRequest(String requestId) {
        return directory.byRequest(requestId);
    }

    /** What became of a client's request that began no auction; empty if the ring has not decided it, or has forgotten it. */
    public Optional<RingOutcome> answerTo(String requestId) {
        return answerTo(requestId, "");
    }

    /** The ledger keeps its request IDs permanently, so even a very late retry does not repeat an entry. */
    private Optional<RingOutcome> answerTo(String requestId, String type) {
        return ledger.numberOf(requestId) > 0 ? Optional.of(new RingOutcome(type, true, "", 0, "", true, "")) : answers.of(requestId, type);
    }

    /** Returns true if every member serves every auction. */
    public boolean isUnited() {
        return united;
    }

    /** Returns the members that the event's profile means to vote, in ring order. */
    public List<NodeRef> voters() {
        return view.nodes().stream().filter(n -> web.event().isVoter(n.uid())).toList();
    }

    /** Returns true if a node may serve several auctions at once. */
    public boolean sharesNodes() {
        return sharesNodes;
    }

    /** Returns the auctions that this incarnation of a node serves, the oldest first. */
    public List<DirectoryEntry> auctionsOf(NodeRef node) {
        return directory.byNode(node);
    }

    /** Returns the auction that gives this incarnation of a node its role: one that it leads, or else its oldest. */
    public Optional<DirectoryEntry> auctionOf(NodeRef node) {
        List<DirectoryEntry> served = directory.byNode(node);
        for (DirectoryEntry entry : served) {
            if (entry.group().active().equals(node.uid())) {
                return Optional.of(entry);
            }
        }
        return served.isEmpty() ? Optional.empty() : Optional.of(served.get(0));
    }

    /** Does the same for a member of the view. */
    public Optional<DirectoryEntry> auctionOf(Uid uid) {
        return view.member(uid).map(Member::node).flatMap(this::auctionOf);
    }

    /** Returns another auction that keeps a node from serving the given one, which is null for a new auction. */
    public Optional<DirectoryEntry> busyElsewhere(NodeRef node, DirectoryEntry wanted) {
        return sharesNodes ? Optional.empty() : auctionOf(node).filter(other -> wanted == null || !other.auctionId().equals(wanted.auctionId()));
    }

    /** Returns true if the node does not serve the auction, and nothing keeps it from doing so. */
    public boolean mayJoin(NodeRef node, DirectoryEntry auction) {
        return auction.group().members().stream().noneMatch(node::sameStart) && busyElsewhere(node, auction).isEmpty();
    }

    /** Returns the members that can take one more auction, in ring order. The manager is never one of them. */
    public List<NodeRef> availableNodes() {
        return view.nodes().stream().filter(n -> !n.uid().equals(view.inm()) && busyElsewhere(n, null).isEmpty()).toList();
    }

    /** The duty of a member of the view; an INM that also serves an auction, for want of idle nodes, is called INM. */
    public Duty dutyOf(Uid uid) {
        if (uid.equals(view.inm())) {
            return Duty.INM;
        }
        return auctionOf(uid).map(e -> e.group().active().equals(uid) ? Duty.ACTIVE : Duty.FOLLOWER).orElse(Duty.IDLE);
    }

    /** Members of the view that wait for an assignment, in ring order. */
    public List<NodeRef> idleNodes() {
        return view.nodes().stream().filter(n -> dutyOf(n.uid()) == Duty.IDLE).toList();
    }

    @Override
    public byte[] snapshot() {
        return JsonFields.bytes(toJson());
    }

    JsonObject toJson() {
        return Json.object("view", view.toJson(), "founded", founded, "dissolved", dissolved, "auctionsStarted", auctionsStarted, "items", items.toJson(),
            "auctions", Json.array(directory.all(), DirectoryEntry::toJson), "answers", answers.toJson(), "people", people.toJson(), "machines", machines.toJson(),
            "operators", operators.toJson(), "ledger", ledger.toJson(), "desks", checkoutDesk.toJson(), "paddles", paddles.toJson(),
            "stock", items.historyJson(), "erasure", erasure.isEmpty() ? null : erasure, "external", external.toJson(), "web", web.toJson(),
            "reservedPaddles", paddles.reservedToJson(), "sharesNodes", sharesNodes ? true : null, "united", united ? true : null,
            "skippedPaddles", paddles.gapsToJson(), "unbilledForgotten", directory.unbilledForgottenToJson(), HistoryArchive.FIELD, histories.toJson());
    }

    @Override
    public void restore(byte[] snapshot) throws MalformedException {
        JsonFields in = JsonFields.parse(snapshot, "the ring's snapshot");
        RingView restored = RingView.fromJson(JsonFields.of(in.raw("view"), "the view"));
        ItemStock restoredItems = ItemStock.fromSnapshot(in);
        List<DirectoryEntry> entries = in.list("auctions", ENTRIES_READ_MAX, DirectoryEntry::fromJson);
        Map<String, RequestAnswers.Answer> restoredAnswers = RequestAnswers.fromJson(in.objects("answers", RequestAnswers.KEPT_MAX));
        List<OwnedNames.Owner> restoredPeople = in.list("people", OwnedNames.NAMES_MAX, OwnedNames.Owner::fromJson);
        List<OwnedNames.Owner> restoredMachines = in.list("machines", OwnedNames.NAMES_MAX, OwnedNames.Owner::fromJson);
        List<OperatorLog.Command> restoredWords = in.list("operators", OperatorLog.KEPT_MAX, OperatorLog.Command::fromJson);
        LedgerEntries restoredLedger = LedgerEntries.fromJson(in.objects("ledger", EntryRules.ENTRIES_MAX));
        CheckoutDesk restoredDesk = CheckoutDesk.fromJson(in.objects("desks", CheckoutDesk.MAX_CLERKS));
        EventPaddles restoredPaddles = EventPaddles.fromSnapshot(in);
        ExternalItems restoredExternal = ExternalItems.fromSnapshot(in);
        WebState restoredWeb = WebState.fromJson(in.object("web", "the web directory"), restoredLedger.givenNames());
        HistoryArchive restoredHistories = HistoryArchive.fromSnapshot(in);
        boolean restoredFounded = in.flagOr("founded", false);
        boolean restoredDissolved = in.flagOr("dissolved", false);
        boolean restoredSharing = in.flagOr("sharesNodes", false);
        boolean restoredUnited = in.flagOr("united", false);
        String restoredErasure = in.textOr("erasure", RingCommand.REQUEST_ID_CHARS_MAX, "");
        Long unbilledForgotten = in.numberOr("unbilledForgotten", null);
        auctionsStarted = in.number("auctionsStarted");
        erasure = restoredErasure;
        founded = restoredFounded;
        dissolved = restoredDissolved;
        sharesNodes = restoredSharing;
        united = restoredUnited;
        view = restored;
        items.replaceWith(restoredItems);
        directory.replaceAll(entries, unbilledForgotten, restoredLedger.all());
        histories = restoredHistories;
        answers.replaceAll(restoredAnswers);
        people.replaceAll(restoredPeople);
        machines.replaceAll(restoredMachines);
        operators.replaceAll(restoredWords);
        external = restoredExternal;
        ledger = restoredLedger;
        checkoutDesk = restoredDesk;
        paddles = restoredPaddles;
        web = restoredWeb;
    }
}
