package org.gavel.node.server.state;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.access.AccessState;
import org.gavel.node.server.state.command.RequestAnswers;
import org.gavel.node.server.state.command.RequestedCommand;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.node.server.state.directory.Duties;
import org.gavel.node.server.state.directory.ResultLimits;
import org.gavel.node.server.state.event.EventState;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.node.server.state.items.ItemState;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.context.MembershipPolicy;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.membership.RingMachine;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * The auction house's replicated state of the ring (protocol.md section 8). It hands each command to its part, applies
 * a client's request only once, and makes the snapshot. Whatever the bytes of an entry are, it is accepted or rejected
 * with a sentence, and nothing is thrown.
 */
public final class RingState implements RingMachine {
    private static final String MERGING =
            "this ring is merging with another ring of the cluster; try again in a moment";

    /** Equal states must have equal snapshots in every version, so the fields keep this order. New ones follow. */
    private static final List<String> FIELD_ORDER =
            List.of(("view founded dissolved auctionsStarted items auctions answers people machines operators"
                            + " ledger desks paddles stock erasure external web reservedPaddles sharesNodes united"
                            + " skippedPaddles unbilledForgotten histories")
                    .split(" "));

    private final RequestAnswers answers = new RequestAnswers();
    private final ItemState items = new ItemState(answers);
    private final AccessState access = new AccessState();
    private final FormerMembers formerMembers = new FormerMembers();
    private final DirectoryState directory;
    private final EventState event;
    private RingView view = RingView.NONE;
    private boolean founded;
    private boolean dissolved;
    private String erasure = "";

    public RingState() {
        this(ResultLimits.DEFAULTS);
    }

    /** Creates a state with smaller limits, for tests. All replicas of a ring must have the same ones. */
    public RingState(ResultLimits limits) {
        directory = new DirectoryState(limits, items, this::view, () -> event().currency());
        event = new EventState(directory, this::view);
    }

    // ---------------------------------------------------------------- the parts

    public ItemState items() {
        return items;
    }

    public DirectoryState directory() {
        return directory;
    }

    public Duties duties() {
        return directory.duties();
    }

    public EventState event() {
        return event;
    }

    public AccessState access() {
        return access;
    }

    public FormerMembers formerMembers() {
        return formerMembers;
    }

    // ---------------------------------------------------------------- the ring as a whole

    @Override
    public RingView view() {
        return view;
    }

    @Override
    public boolean hasUsersData() {
        return directory.auctionsStarted() > 0 || items.hasUsersData() || event.hasUsersData();
    }

    @Override
    public boolean isUsersData(LogEntry entry) {
        try {
            return entry.kind() == LogEntry.Kind.COMMAND
                    && RingCommands.parse(entry.body()).isUsersData();
        } catch (MalformedException e) {
            return false; // The entry will be rejected.
        }
    }

    @Override
    public boolean isPreferredManager(NodeRef node, MembershipPolicy policy) {
        return switch (policy) {
            case LAB -> duties().auctionOf(node.uid()).isEmpty();
            case EVENT -> event.profile().isVoter(node.uid());
        };
    }

    /** Returns true once the ring has had enough members to start auctions. */
    public boolean founded() {
        return founded;
    }

    /** Returns the ID of the latest erasure of names, or an empty string if there was none. */
    public String erasure() {
        return erasure;
    }

    // ---------------------------------------------------------------- entries

    @Override
    public byte[] apply(LogEntry entry) {
        if (duties().isUnited()) {
            event.paddles().onGeneration(EpochGeneration.of(entry.epoch()));
        }
        return switch (entry.kind()) {
            case CONFIG -> configure(entry).toJson();
            case COMMAND -> apply(entry.body()).toJson();
            case EMPTY -> RingOutcome.accepted(RingOutcome.CONFIG).toJson();
        };
    }

    /** A payload that is not a view leaves the view as it was. */
    private RingOutcome configure(LogEntry entry) {
        RingView before = view;
        try {
            view = ViewPayload.in(entry);
        } catch (MalformedException e) {
            return RingOutcome.rejected(RingOutcome.CONFIG, e.getMessage());
        }
        if (hasUsersData() && !event.profile().isEvent()) { // An event's profile keeps track of its computers.
            formerMembers.addLeavers(before, view);
        }
        formerMembers.removeMembers(view);
        event.web().onView(view);
        directory.onView();
        return RingOutcome.accepted(RingOutcome.CONFIG);
    }

    /** Applies the body of a command. */
    RingOutcome apply(byte[] body) {
        RingCommand command;
        try {
            command = RingCommands.parse(body);
        } catch (MalformedException e) {
            return RingOutcome.rejected(RingOutcome.UNKNOWN, e.getMessage());
        }
        RingOutcome outcome = command instanceof RequestedCommand request && !request.isIdempotent()
                ? applyOnce(request)
                : applyToPart(command);
        directory.afterCommand(command);
        return outcome;
    }

    /** A request that comes again gets its auction, or else the answer that it had. */
    private RingOutcome applyOnce(RequestedCommand command) {
        String requestId = command.requestId();
        Optional<RingOutcome> earlier = directory
                .auctionOfRequest(requestId)
                .map(auction -> RingOutcome.repeated(command.type(), auction))
                .or(() -> answerTo(requestId, command.type()));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        RingOutcome outcome = applyToPart(command);
        if (directory.auctionOfRequest(requestId).isEmpty()) {
            answers.put(
                    requestId,
                    outcome,
                    command instanceof DirectoryCommand.Claim claim
                            ? directory.refusalCode(claim.start(), outcome.reason())
                            : RefusalCode.OTHER);
        }
        return outcome;
    }

    private RingOutcome applyToPart(RingCommand command) {
        if (dissolved && (command.isUsersData() || command instanceof EventStateCommand.Web)) {
            return RingOutcome.rejected(command.type(), MERGING); // Nobody would ask this ring for it again.
        } else if (command instanceof DirectoryCommand change) {
            return change.applyTo(directory);
        } else if (command instanceof ItemCommand change) {
            return change.applyTo(items);
        } else if (command instanceof EventStateCommand change) {
            return change.applyTo(event);
        } else if (command instanceof AccessCommand change) {
            return change.applyTo(access);
        } else if (command instanceof ClusterCommand change) {
            return change.applyTo(this);
        }
        throw new IllegalStateException("no part applies " + command.type());
    }

    RingOutcome found(ClusterCommand.Founded command) {
        founded = true;
        return RingOutcome.accepted(command.type());
    }

    RingOutcome dissolve(ClusterCommand.Dissolve command) {
        if (hasUsersData()) {
            return RingOutcome.rejected(command.type(), "this ring has held auctions and cannot be dissolved");
        }
        dissolved = true;
        return RingOutcome.accepted(command.type());
    }

    RingOutcome refuse(ClusterCommand.Refuse command) {
        RingOutcome outcome = RingOutcome.rejected(command.type(), command.reason());
        answers.put(command.requestId(), outcome, command.code());
        return outcome;
    }

    RingOutcome erase(ClusterCommand.Erase command) {
        Optional<String> refusal = NameEraser.refusal(directory.auctions());
        if (refusal.isEmpty()) {
            try {
                restore(JsonFields.bytes(NameEraser.erase(toJson(), command.variesCase())));
                event.web().onNamesErased();
                erasure = command.erasure();
            } catch (MalformedException e) {
                return RingOutcome.rejected(command.type(), "no name was erased, because " + e.getMessage());
            }
        }
        return RingOutcome.of(command, refusal);
    }

    // ---------------------------------------------------------------- answers

    /**
     * Returns the answer to a request that began no auction, unless the ring has not decided it or has forgotten it.
     */
    public Optional<RingOutcome> answerTo(String requestId) {
        return answerTo(requestId, "");
    }

    /** The ledger keeps its request IDs permanently, so even a very late retry does not repeat an entry. */
    private Optional<RingOutcome> answerTo(String requestId, String type) {
        return event.ledger().numberOf(requestId) > 0
                ? Optional.of(new RingOutcome(type, true, "", 0, "", true, ""))
                : answers.of(requestId, type);
    }

    /** Returns the code with which a request was refused. */
    public RefusalCode refusalCodeOf(String requestId) {
        return answers.refusalCodeOf(requestId);
    }

    /** Returns the result of an accepted change of the catalogue. */
    public String resultOf(String requestId) {
        return answers.resultOf(requestId);
    }

    /** Returns the IDs of the recently accepted requests that another history of this ring lacks. */
    public Set<String> requestsMissingIn(RingState other) {
        return answers.missingIn(other.answers);
    }

    // ---------------------------------------------------------------- snapshots

    @Override
    public byte[] snapshot() {
        return JsonFields.bytes(toJson());
    }

    JsonObject toJson() {
        JsonObject own = Json.object("view", view.toJson(), "founded", founded, "dissolved", dissolved);
        Json.add(own, "answers", answers.toJson(), "erasure", erasure.isEmpty() ? null : erasure);
        Json.add(own, FormerMembers.FIELD, formerMembers.isEmpty() ? null : formerMembers.toJson());
        Map<String, JsonElement> fields = new LinkedHashMap<>();
        Stream.of(own, items.toJson(), directory.toJson(), event.toJson(), access.toJson())
                .forEach(part -> fields.putAll(part.asMap()));
        JsonObject json = new JsonObject();
        FIELD_ORDER.stream().filter(fields::containsKey).forEach(name -> json.add(name, fields.remove(name)));
        fields.forEach(json::add);
        return json;
    }

    /** Reads all parts before it installs the first, so that a malformed snapshot changes nothing. */
    @Override
    public void restore(byte[] snapshot) throws MalformedException {
        JsonFields in = JsonFields.parse(snapshot, "the ring's snapshot");
        List.of(read(in), items.read(in), directory.read(in), event.read(in), access.read(in), formerMembers.read(in))
                .forEach(Runnable::run);
    }

    private Runnable read(JsonFields in) throws MalformedException {
        RingView readView = RingView.fromJson(JsonFields.of(in.raw("view"), "the view"));
        Map<String, RequestAnswers.Answer> readAnswers =
                RequestAnswers.fromJson(in.objects("answers", RequestAnswers.KEPT_MAX));
        boolean isFounded = in.flagOr("founded", false);
        boolean isDissolved = in.flagOr("dissolved", false);
        String readErasure = in.textOr("erasure", RingCommand.REQUEST_ID_CHARS_MAX, "");
        return () -> {
            view = readView;
            answers.replaceAll(readAnswers);
            founded = isFounded;
            dissolved = isDissolved;
            erasure = readErasure;
        };
    }

    @Override
    public String describeUse() {
        return "run auctions";
    }
}
