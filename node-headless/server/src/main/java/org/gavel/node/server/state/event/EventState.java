package org.gavel.node.server.state.event;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.EntryRules;
import org.gavel.protocol.ledger.GivenNames;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The part of the ring's state that outlasts single sales: the ledger, clerks, paddles, guests, pictures and profile.
 */
public final class EventState {
    private final DirectoryState directory;
    private final Supplier<RingView> view;
    private LedgerEntries ledger = new LedgerEntries();
    private CheckoutDesk checkoutDesk = new CheckoutDesk();
    private EventPaddles paddles = new EventPaddles();
    private WebState web = new WebState(Map.of());

    public EventState(DirectoryState directory, Supplier<RingView> view) {
        this.directory = directory;
        this.view = view;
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

    public EventProfile profile() {
        return web.event();
    }

    /** Returns the currency of all auctions, or an empty string outside an event. */
    public String currency() {
        return profile().get(EventField.CURRENCY);
    }

    /** Returns the members that the event's profile means to vote, in ring order. */
    public List<NodeRef> voters() {
        return view.get().nodes().stream()
                .filter(n -> web.event().isVoter(n.uid()))
                .toList();
    }

    /** Returns the guest who may bid from a phone with this paddle. */
    public Optional<WebGuest> webGuest(int paddle) {
        return paddles.holder(paddle).flatMap(web::guest);
    }

    /** Returns the changes of the web directory that a client at this position lacks. */
    public DirectoryPage webPage(DirectoryPage.Position known) {
        return web.page(known, view.get().id());
    }

    /** Returns true if the ledger has an entry, or if there is a guest, a picture or a profile. */
    public boolean hasUsersData() {
        return ledger.size() > 0 || web.hasLastingData();
    }

    // ---------------------------------------------------------------- commands

    RingOutcome enter(EventStateCommand.Enter command) {
        Optional<String> refusal = directory.refusal(command.change()).or(() -> ledger.append(command));
        if (refusal.isEmpty()) {
            directory.onLedgerEntry(command.change());
        }
        if (refusal.isEmpty() && command.change() instanceof Change.Naming naming) {
            GivenNames.of(naming).forEach(web::onNameGiven);
        } else if (refusal.isEmpty() && ledger.revokesNames(command.change())) {
            web.onNamesGiven(ledger.givenNames());
        }
        return RingOutcome.of(command, refusal);
    }

    RingOutcome allot(EventStateCommand.Paddle command) {
        return RingOutcome.of(command, paddlesFor(command.kept()).allot(command.bidder()));
    }

    RingOutcome reserve(EventStateCommand.Reserve command) {
        paddles.reserve(command.paddles());
        return RingOutcome.accepted(command.type());
    }

    RingOutcome retire(EventStateCommand.Retire command) {
        web.retire(command.nodes());
        return RingOutcome.accepted(command.type());
    }

    private EventPaddles paddlesFor(KeptPaddles kept) {
        paddles.reserve(kept.in(ledger));
        return paddles;
    }

    RingOutcome changeWeb(EventStateCommand.Web command) {
        String currency = currency();
        Optional<String> refusal = web.apply(command.change(), paddlesFor(command.kept()), view.get());
        if (!currency().equals(currency)) {
            directory.followEventCurrency();
        }
        return RingOutcome.of(command, refusal);
    }

    // ---------------------------------------------------------------- snapshots

    /** Returns this part's fields of the snapshot. */
    public JsonObject toJson() {
        JsonObject json = Json.object("ledger", ledger.toJson(), "desks", checkoutDesk.toJson(), "web", web.toJson());
        Json.add(json, "paddles", paddles.toJson(), "reservedPaddles", paddles.reservedToJson());
        return Json.add(json, "skippedPaddles", paddles.gapsToJson());
    }

    /** Reads this part of a snapshot, and returns the action that installs it after the directory. */
    public Runnable read(JsonFields snapshot) throws MalformedException {
        LedgerEntries readLedger = LedgerEntries.fromJson(snapshot.objects("ledger", EntryRules.ENTRIES_MAX));
        CheckoutDesk readDesk = CheckoutDesk.fromJson(snapshot.objects("desks", CheckoutDesk.MAX_CLERKS));
        EventPaddles readPaddles = EventPaddles.fromSnapshot(snapshot);
        WebState readWeb = WebState.fromJson(snapshot.object("web", "the web directory"), readLedger.givenNames());
        return () -> {
            ledger = readLedger;
            checkoutDesk = readDesk;
            paddles = readPaddles;
            web = readWeb;
            ledger.all().forEach(entry -> directory.onLedgerEntry(entry.change()));
        };
    }
}
