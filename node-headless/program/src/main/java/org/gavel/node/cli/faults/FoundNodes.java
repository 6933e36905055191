package org.gavel.node.cli.faults;

import java.util.List;
import java.util.stream.Stream;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeNames;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message.FaultSurveyReply;

/** The nodes that have answered a console's survey, and the ways in which a user names them. */
record FoundNodes(List<FaultSurveyReply> replies, List<Address> silent) {
    /** Returns the nodes whose processes run. */
    List<Uid> running() {
        return uids(replies.stream().filter(reply -> !isDown(reply)));
    }

    List<Uid> all() {
        return uids(replies.stream());
    }

    static boolean isDown(FaultSurveyReply reply) {
        return reply.faults().stream().anyMatch(fault -> fault.kind() == InjectedFault.Kind.KEEP_DOWN);
    }

    /** Returns the running nodes that a list with commas names. An IP address stands for all nodes of that machine. */
    List<Uid> named(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .flatMap(word ->
                        on(word).isEmpty() ? Stream.of(requireRunning(findInPlaceOfMachine(word))) : on(word).stream())
                .distinct()
                .toList();
    }

    /** Returns the running nodes of the machine that has this IP address, or that runs this node. */
    List<Uid> machine(String word) {
        return on(
                on(word).isEmpty() ? findInPlaceOfMachine(word).node().address().host() : word);
    }

    private FaultSurveyReply findInPlaceOfMachine(String word) {
        try {
            return find(word);
        } catch (RefusedException e) {
            throw new RefusedException(e.getMessage() + ". A whole machine is named by its IP address");
        }
    }

    private List<Uid> on(String host) {
        return uids(replies.stream()
                .filter(reply -> !isDown(reply) && reply.node().address().host().equals(host)));
    }

    private static Uid requireRunning(FaultSurveyReply reply) {
        if (isDown(reply)) {
            throw new RefusedException(reply.node().name() + " is down; 'restart' starts it again");
        }
        return reply.node().uid();
    }

    /** Finds a node by the same rules as the commands that ask the manager. */
    FaultSurveyReply find(String word) {
        List<NodeInfo> nodes = replies.stream()
                .map(FaultSurveyReply::node)
                .map(node -> new NodeInfo(
                        node.uid().toString(),
                        node.name(),
                        node.address().toString(),
                        null,
                        null,
                        node.incarnation(),
                        0,
                        null))
                .toList();
        return of(Uid.parseHex(ClusterStatus.of("", "", null, nodes, List.of(), null)
                .resolve(word)
                .uid()));
    }

    FaultSurveyReply of(Uid uid) {
        return replies.stream()
                .filter(reply -> reply.node().uid().equals(uid))
                .findFirst()
                .orElseThrow();
    }

    List<String> names(List<Uid> uids) {
        return NodeNames.distinct(
                uids.stream().map(uid -> of(uid).node()).toList(),
                replies.stream().map(FaultSurveyReply::node).toList());
    }

    private static List<Uid> uids(Stream<FaultSurveyReply> replies) {
        return replies.map(reply -> reply.node().uid()).toList();
    }
}
