package org.gavel.node.server.manager;

import java.util.Map;
import java.util.Optional;
import org.gavel.node.server.state.RingState;
import org.gavel.node.server.state.access.AccessCommand;
import org.gavel.node.server.state.access.OwnedNames;
import org.gavel.node.server.state.access.OwnedNames.Owner;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.membership.RingGroup;
import org.gavel.protocol.messages.ReplyCode;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.text.Names;

/**
 * Records who owns each name in a secured cluster. A name belongs to its first user until an operator moves it. The
 * staff of a hosted event change computers, so their names belong to nobody.
 */
public final class NameService {
    /** This many refused claims are remembered. */
    static final int MAX_REFUSED = 1_024;

    /** A refused claim to a name, made by a node if {@code isMachine} is true and otherwise by a person. */
    private record Refused(Owner owner, boolean isMachine) {}

    private final NodeContext context;
    private final RingGroup<RingState> ring;
    private final Answers answers;
    /** The latest refused claim to each name, by the name's normalised form. */
    private final Map<String, Refused> refused = BoundedCollections.map(MAX_REFUSED);

    NameService(NodeContext context, RingGroup<RingState> ring, Answers answers) {
        this.context = context;
        this.ring = ring;
        this.answers = answers;
    }

    private OwnedNames people() {
        return ring.state().access().people();
    }

    /** Handles a client's request to use a name. A client that receives no reply retries. */
    public void onUse(NodeRef client, long requestId, Uid uid, String name) {
        Owner owner = new Owner(Names.parse(name), uid, context.links().keyOf(client.peer()));
        Optional<String> refusal = context.host().isSealed() ? people().refusal(owner) : Optional.empty();
        if (refusal.isPresent()) {
            refused.put(Names.storedKey(name), new Refused(owner, false));
            answers.give(client, requestId, ReplyCode.REFUSED, refusal.get());
        } else if (owner.key().isEmpty()
                || people().isKnown(owner)
                || ring.state().event().profile().isEvent()) {
            answers.give(client, requestId, ReplyCode.OK, "{}");
        } else {
            answers.decide(client, requestId, new AccessCommand.Name(Answers.name(requestId), false, false, owner));
        }
    }

    /** Returns why the client may not sell under its name or run a sale of many lots, or null if it may. */
    String objection(NodeRef client, Uid uid, StartArguments arguments) {
        String key = context.links().keyOf(client.peer());
        if (arguments.sale() != null && !context.host().operators().mayOperate(key)) {
            return context.host().operators().refusal();
        }
        return context.host().isSealed()
                ? people().refusal(new Owner(arguments.sellerName(), uid, key)).orElse(null)
                : null;
    }

    /**
     * Gives the name to its latest refused claimant. Only an operator may ask, or anyone in a cluster without
     * operators.
     */
    public void onMove(NodeRef client, long requestId, String name) {
        Refused last = refused.get(Names.storedKey(name));
        if (answers.giveDecided(client, requestId)) {
            return;
        }
        if (last == null) {
            throw new IllegalArgumentException(
                    people().of(name) == null
                                    && ring.state().access().machines().of(name) == null
                            ? "the name '" + name + "' is not taken; it will belong to the first person who uses it"
                            : "nobody else has asked for the name '" + name
                                    + "' recently; ask the new owner to try the name again, then repeat this command");
        }
        answers.decide(
                client,
                requestId,
                new AccessCommand.Name(Answers.name(requestId), last.isMachine(), true, last.owner()));
    }

    /** Returns why the node cannot be admitted under its name, or empty if it can. */
    Optional<String> refusal(NodeRef node) {
        String key = context.links().keyOf(node.peer());
        if (!context.host().isSealed()
                || !NodeNames.isChosen(node.name(), node.uid())
                || !ring.state().access().machines().isOwnedByOther(node.name(), key)) {
            return Optional.empty();
        }
        refused.put(Names.storedKey(node.name()), new Refused(new Owner(node.name(), node.uid(), key), true));
        return Optional.of(
                "the name '" + node.name()
                        + "' belongs to a node on another machine; choose another name with --name NAME, or ask an operator to run 'gavel-node move-name' and then restart this node");
    }

    /** Registers the chosen names of the current members that have no owner yet. */
    void onView(RingView view) {
        for (NodeRef node : view.nodes()) {
            String key = context.isSelf(node)
                    ? context.host().operators().ownKey()
                    : context.links().keyOf(node.peer());
            if (!key.isEmpty()
                    && NodeNames.isChosen(node.name(), node.uid())
                    && ring.state().access().machines().of(node.name()) == null) {
                Owner owner = new Owner(node.name(), node.uid(), key);
                RingCommand command = new AccessCommand.Name(Answers.name(context.randomId()), true, false, owner);
                ring.group().propose(owner, command.toBytes(), 0);
            }
        }
    }

    void onDecided(AccessCommand.Name command) {
        if (command.isMoved()) {
            refused.remove(Names.storedKey(command.owner().name()));
        }
    }

    void stop() {
        refused.clear();
    }
}
