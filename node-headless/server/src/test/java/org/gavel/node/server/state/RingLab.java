package org.gavel.node.server.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.items.ItemCatalogue;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.command.RingOutcome;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.directory.ResultLimits;
import org.gavel.node.server.state.items.ItemCommand;
import org.gavel.protocol.auction.Outcome;
import org.gavel.protocol.auction.Standing;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.Member;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/** A ring's state under test, driven by log entries as a replica is. Node n has uid n and incarnation 1; node 1 is the first INM. */
final class RingLab {
    static final long FOUNDATION = 77;

    final RingState state;
    private long index;

    RingLab() {
        this(ResultLimits.DEFAULTS);
    }

    private RingLab(ResultLimits limits) {
        state = new RingState(limits);
    }

    static NodeRef node(int n) {
        return node(n, 1);
    }

    static NodeRef node(int n, long incarnation) {
        return new NodeRef(new Uid(n), incarnation, new Address(0x7f000001, 4000 + n), "n" + n, ProcessIdentity.UNKNOWN);
    }

    static List<NodeRef> nodes(int... numbers) {
        List<NodeRef> nodes = new ArrayList<>();
        for (int n : numbers) {
            nodes.add(node(n));
        }
        return nodes;
    }

    static RingView ring(int size) {
        List<Member> members = new ArrayList<>();
        for (int n = 1; n <= size; n++) {
            members.add(new Member(node(n), 100 + n));
        }
        return RingView.founding(FOUNDATION, 1, members, new Uid(1));
    }

    /** A ring of that size with the built-in items. */
    static RingLab of(int size) {
        return of(size, ResultLimits.DEFAULTS);
    }

    static RingLab of(int size, ResultLimits limits) {
        RingLab lab = new RingLab(limits);
        lab.install(ring(size));
        lab.say(ItemCommand.Catalogue.of(ItemCatalogue.samples().items()));
        return lab;
    }

    static LogEntry entry(long index, LogEntry.Kind kind, byte[] body) {
        return LogEntry.create(0, 1, index, 0, kind, Uid.NOBODY, 0, 0, 0, body);
    }

    /** The entry that did it. */
    LogEntry install(RingView view) {
        String body = "{\"acceptors\":[],\"payload\":" + ViewPayload.write(view) + "}";
        LogEntry config = entry(++index, LogEntry.Kind.CONFIG, body.getBytes(StandardCharsets.UTF_8));
        state.apply(config);
        return config;
    }

    /** Returns a member's duty. A manager that also serves an auction counts as the manager. */
    Duty dutyOf(Uid uid) {
        if (uid.equals(state.view().inm())) {
            return Duty.INM;
        }
        return state.duties().auctionOf(uid).map(e -> e.group().active().equals(uid) ? Duty.ACTIVE : Duty.FOLLOWER).orElse(Duty.IDLE);
    }

    RingOutcome say(RingCommand command) {
        return say(command.toBytes());
    }

    RingOutcome say(byte[] body) {
        try {
            return RingOutcome.fromJson(state.apply(entry(++index, LogEntry.Kind.COMMAND, body)));
        } catch (MalformedException e) {
            throw new AssertionError("an outcome that cannot be read", e);
        }
    }

    static DirectoryCommand.Claim claim(String itemId, String requestId, int... nodes) {
        List<Acceptor> acceptors = nodes(nodes).stream().limit(3).map(n -> new Acceptor(n, 500 + n.uid().value())).toList();
        return new DirectoryCommand.Claim(new DirectoryCommand.Start(itemId, requestId, new Uid(0xc1), "Mika", 60_000, null, null, null, null, ""), nodes(nodes), acceptors, true);
    }

    static String closed(boolean sold) {
        return text(Outcome.of("closed", Outcome.Result.ACCEPTED, Uid.NOBODY, "", 0, new Standing(50_00, new Uid(0xa), "Ana", 55_00, 1, 60_000),
                sold, sold ? "" : "reserve"));
    }

    static String cancelled() {
        return text(Outcome.of("cancelled", Outcome.Result.ACCEPTED, Uid.NOBODY, "", 0, Standing.NONE, false, "too few copies left"));
    }

    private static String text(Outcome outcome) {
        return new String(outcome.toJson(), StandardCharsets.UTF_8);
    }
}
