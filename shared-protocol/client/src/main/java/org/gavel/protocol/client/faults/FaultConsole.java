package org.gavel.protocol.client.faults;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.gavel.protocol.client.requests.FaultCalls;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message;

/**
 * Injects and ends faults. It is an endpoint of its own, which injected faults spare, like a lab's management network.
 * Call it on the host's thread only.
 */
public final class FaultConsole {
    private final Host host;
    private final Links links;
    private final FaultCalls calls;
    private final long timeoutMs;
    private final List<FaultSurvey> surveys = new ArrayList<>();

    /** The receiver of each unanswered command. */
    private final List<PeerId> awaited = new ArrayList<>();

    /** Creates a console whose calls fail if no answer arrives within the timeout. */
    public FaultConsole(Host host, long timeoutMs, BiFunction<NodeRef, LinkListener, Links> factory) {
        this.host = host;
        this.timeoutMs = timeoutMs;
        Uid uid = new Uid(host.random() | 1);
        links = factory.apply(
                new NodeRef(uid, PeerId.CONSOLE, host.address(), "console", ProcessIdentity.UNKNOWN), new Incoming());
        calls = new FaultCalls(host, links, timeoutMs);
    }

    /**
     * Finds the nodes, including those that are isolated or kept down, in the order of their IDs.
     *
     * @param known addresses to ask directly, in addition to a broadcast
     */
    public CompletableFuture<FaultSurvey.Findings> survey(Collection<Address> known) {
        FaultSurvey survey = new FaultSurvey(host, links, known, timeoutMs);
        surveys.add(survey);
        return survey.start().whenComplete((found, failure) -> surveys.remove(survey));
    }

    /** Sends each node its fault. The result fails if any of them refuses or does not answer. */
    public CompletableFuture<Void> inject(Map<NodeRef, InjectedFault> faults) {
        return CompletableFuture.allOf(faults.entrySet().stream()
                .map(each -> send(each.getKey(), each.getValue()))
                .toArray(CompletableFuture[]::new));
    }

    /**
     * Starts a new link unless one is in use. A node that has restarted would refuse the old one, and a command that is
     * refused late is not repeated, because it may have been obeyed.
     */
    private CompletableFuture<Void> send(NodeRef node, InjectedFault fault) {
        if (!awaited.contains(node.peer())) {
            links.close(node);
        }
        awaited.add(node.peer());
        return calls.send(node, id -> fault.command(id, node.peer()))
                .whenComplete((nothing, failure) -> awaited.remove(node.peer()));
    }

    /** Ends the faults of those of these nodes that have any, and returns them. */
    public CompletableFuture<List<NodeRef>> heal(List<Message.FaultSurveyReply> found) {
        List<NodeRef> faulty = found.stream()
                .filter(reply -> !reply.faults().isEmpty())
                .map(Message.FaultSurveyReply::node)
                .toList();
        return CompletableFuture.allOf(faulty.stream()
                        .map(node -> inject(Map.of(node, InjectedFault.HEAL)))
                        .toArray(CompletableFuture[]::new))
                .thenApply(healed -> faulty);
    }

    private final class Incoming implements LinkListener {
        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            if (message instanceof Message.FaultReply reply) {
                calls.onReply(reply);
            } else if (message instanceof Message.FaultSurveyReply reply) {
                surveys.forEach(survey -> survey.onReply(reply));
            }
        }

        /** The commands to a node that has stopped answering must not reach it long after they have failed. */
        @Override
        public void onUnacknowledged(PeerId peer) {
            links.close(new NodeRef(peer.uid(), peer.incarnation(), Address.NONE, "", ProcessIdentity.UNKNOWN));
        }

        @Override
        public void onUndelivered(NodeRef peer, long group, Message message) {
            if (message instanceof Message.Fault fault) {
                calls.onUndelivered(peer, fault);
            }
        }
    }
}
