package org.gavel.node.server.state.directory;

import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.auction.sale.SaleRecord;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;

/**
 * One auction as the ring knows it.
 *
 * @param group  who serves it
 * @param stage  assigned, running, finished, cancelled, lapsed
 * @param freed  its nodes are idle again
 * @param result JSON of the auction's last outcome; empty until it is settled
 * @param record of a sale of many lots that is over: what became of each, as {@link SaleRecord} has it; else empty
 */
public record DirectoryEntry(Assignment assignment, Group group, AuctionStage stage, boolean freed, String result, String record) implements RingOutcome.Auction {
    /** A result as JSON; an outcome with its longest names and reason is below 2,000 chars. */
    public static final int RESULT_CHARS_MAX = 4_000;
    /** A record may keep all of the largest list, and the most bidders and purchases add about 1,300,000 chars. */
    public static final int RECORD_CHARS_MAX = 3_000_000;

    /**
     * The nodes of an auction.
     *
     * @param members   in ring order; these starts are busy until the entry is freed
     * @param acceptors the first ones, as chosen by the INM; later ones stand in the group's own log
     * @param reserved  members added since the active last named its group: they are on their way in
     * @param former    starts that were members and are none any more. They may not know it, and go on with the auction: a change of its acceptors counts only once
     *                  these have agreed
     * @param active    or NOBODY
     * @param epoch     in which it was elected
     */
    public record Group(List<NodeRef> members, List<Acceptor> acceptors, List<Uid> reserved, List<NodeRef> former, Uid active, long epoch) {
        /** In an event, every member of the ring serves every auction. */
        public static final int MEMBERS_MAX = RingView.MEMBERS_MAX;
        /** So many are remembered, the last ones. */
        public static final int FORMER_MAX = 32;

        /** Everyone who may have a copy that counts. */
        public List<NodeRef> everNamed() {
            return Stream.concat(members.stream(), former.stream()).toList();
        }

        /** Who is former once these are the members. */
        List<NodeRef> formerBeside(List<NodeRef> now) {
            List<NodeRef> all = Stream.concat(former.stream(), members.stream()).filter(n -> now.stream().noneMatch(n::sameStart)).toList();
            return all.subList(Math.max(0, all.size() - FORMER_MAX), all.size());
        }

        public boolean contains(Uid uid) {
            return node(uid) != null;
        }

        /** The member of that uid, or null. */
        public NodeRef node(Uid uid) {
            return members.stream().filter(m -> m.uid().equals(uid)).findFirst().orElse(null);
        }

        /** Or null. */
        public NodeRef activeNode() {
            return node(active);
        }
    }

    @Override
    public long groupNumber() {
        return assignment.group();
    }

    @Override
    public String stageWord() {
        return stage.word();
    }

    @Override
    public String auctionId() {
        return assignment.auctionId();
    }

    public String itemId() {
        return assignment.item().id();
    }

    /** True until its members are freed. */
    public boolean isBusy() {
        return !freed;
    }

    /** Returns true for a single auction that has sold its item. A result that cannot be read may have. */
    boolean hasBuyer() {
        try {
            return stage == AuctionStage.FINISHED && assignment.item().sale() == null && Outcome.fromJson(result).sold();
        } catch (MalformedException e) {
            return true;
        }
    }

    /** Returns true for a sale that was opened and is over, but whose lots were lost with its nodes or dropped by a version before 0.8. */
    public boolean lacksLots() {
        return assignment.item().sale() != null
                && (stage == AuctionStage.CANCELLED || stage == AuctionStage.FINISHED && record.isEmpty());
    }

    /** Builds the message that a node needs to serve this auction. Without acceptors, the node joins a running group. */
    public AuctionMessage.Assign toAssign(ViewId view, long managerEpoch, List<NodeRef> members, List<Acceptor> acceptors) {
        return new AuctionMessage.Assign(view, managerEpoch, auctionId(), members, acceptors, assignment.item().toJson().toString(), assignment.durationMs(),
            assignment.seller(), assignment.sellerName());
    }

    /** Returns the nodes of the first acceptors. */
    public List<NodeRef> firstVoters() {
        return group.acceptors().stream().map(Acceptor::node).toList();
    }

    DirectoryEntry servedBy(List<NodeRef> members, List<Acceptor> firstAcceptors) {
        return withGroup(new Group(members, firstAcceptors, List.of(), List.of(), group.active(), group.epoch()));
    }

    public DirectoryEntry withGroup(Group other) {
        return new DirectoryEntry(assignment, other, stage, freed, result, record);
    }

    DirectoryEntry withItem(Item item) {
        return new DirectoryEntry(new Assignment(auctionId(), assignment.group(), item, assignment.seller(), assignment.sellerName(), assignment.durationMs(),
            assignment.requestId(), assignment.currency()), group, stage, freed, result, record);
    }

    DirectoryEntry withCurrency(String currency) {
        return new DirectoryEntry(new Assignment(auctionId(), assignment.group(), assignment.item(), assignment.seller(), assignment.sellerName(),
            assignment.durationMs(), assignment.requestId(), currency), group, stage, freed, result, record);
    }

    public DirectoryEntry withStage(AuctionStage other) {
        return new DirectoryEntry(assignment, group, other, freed, result, record);
    }

    /** The result of an auction that its group never reported. */
    public static String cancelled(String reason) {
        Outcome outcome = Outcome.of("cancelled", Outcome.Result.ACCEPTED, Uid.NOBODY, "", 0, Standing.NONE, false, reason);
        return new String(outcome.toJson(), StandardCharsets.UTF_8);
    }

    public DirectoryEntry withResult(AuctionStage other, String json) {
        return new DirectoryEntry(assignment, group, other, freed, json, record);
    }

    DirectoryEntry withRecord(String other) {
        return new DirectoryEntry(assignment, group, stage, freed, result, other);
    }

    /** As its last active told it. */
    public String fullResult() {
        return SaleRecord.with(result, record);
    }

    /** Its nodes are idle again; who they were no longer matters and would only swell the snapshot. */
    public DirectoryEntry asFreed() {
        return new DirectoryEntry(assignment, new Group(List.of(), List.of(), List.of(), List.of(), group.active(), group.epoch()), stage, true, result, record);
    }

    public JsonObject toJson() {
        return Json.add(assignment.toJson(), "members", Json.array(group.members(), NodeJson::write), "acceptors", Json.array(group.acceptors(), NodeJson::write),
            "reserved", Json.array(group.reserved(), Uid::toString), "former", Json.array(group.former(), NodeJson::write), "active", group.active().toString(),
            "epoch", group.epoch(), "state", stage.word(), "freed", freed, "result", result, "record", record.isEmpty() ? null : record);
    }

    static DirectoryEntry fromJson(JsonFields json) throws MalformedException {
        Group group = new Group(json.list("members", Group.MEMBERS_MAX, NodeJson::readNode),
                json.list("acceptors", Group.MEMBERS_MAX, NodeJson::readAcceptor), List.copyOf(json.uids("reserved", Group.MEMBERS_MAX)),
                json.list("former", Group.FORMER_MAX, NodeJson::readNode), json.uid("active"), json.number("epoch"));
        return new DirectoryEntry(Assignment.fromJson(json), group, json.word("state", AuctionStage.class), json.flagOr("freed", false), json.text("result", RESULT_CHARS_MAX),
                json.textOr("record", RECORD_CHARS_MAX, ""));
    }
}
