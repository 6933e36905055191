package org.gavel.protocol.client.faults;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.InjectedFault.Kind;

/**
 * Divides a fault of several nodes into one for each node. Both ends of a partition enforce it, so it survives the
 * restart of either.
 */
public final class FaultPlans {
    /**
     * A resend normally follows within 30 ms, which is too soon for a second bid to overtake it, or for anybody to see.
     */
    public static final long VISIBLE_RESEND_MS = 500;

    private FaultPlans() {}

    /** Gives each node the same fault. */
    public static Map<Uid, InjectedFault> each(Collection<Uid> nodes, InjectedFault fault) {
        Map<Uid, InjectedFault> plan = new LinkedHashMap<>();
        nodes.forEach(node -> plan.put(node, fault));
        return plan;
    }

    /** Lets no datagram pass between nodes on different sides. */
    public static Map<Uid, InjectedFault> partition(List<List<Uid>> sides, long forMs) {
        Map<Uid, InjectedFault> plan = new LinkedHashMap<>();
        for (List<Uid> side : sides) {
            List<Uid> others = sides.stream()
                    .flatMap(List::stream)
                    .filter(node -> !side.contains(node))
                    .toList();
            plan.putAll(each(side, new InjectedFault(Kind.PARTITION, forMs, others, 0, 0, "")));
        }
        return plan;
    }

    /** Drops the datagrams from the first side to the second, and lets those in the other direction pass. */
    public static Map<Uid, InjectedFault> oneWay(List<Uid> from, List<Uid> to, long forMs) {
        Map<Uid, InjectedFault> plan = each(from, new InjectedFault(Kind.MUTE, forMs, to, 0, 0, ""));
        plan.putAll(each(to, new InjectedFault(Kind.DEAF, forMs, from, 0, 0, "")));
        return plan;
    }

    /** Loses a share of the datagrams to these nodes. */
    public static Map<Uid, InjectedFault> loss(Collection<Uid> nodes, int percent, long forMs) {
        return each(nodes, new InjectedFault(Kind.LOSE, forMs, List.of(), percent, 0, ""));
    }

    /** Loses a share of the datagrams that these nodes send to bidders, whenever they are auctioneers. */
    public static Map<Uid, InjectedFault> lossToBidders(Collection<Uid> nodes, int percent, long forMs) {
        return each(nodes, new InjectedFault(Kind.LOSE_TO_CLIENTS, forMs, List.of(), percent, VISIBLE_RESEND_MS, ""));
    }

    /** Delays a share of the datagrams to these nodes. */
    public static Map<Uid, InjectedFault> delay(Collection<Uid> nodes, int percent, long delayMs, long forMs) {
        return each(nodes, new InjectedFault(Kind.DELAY, forMs, List.of(), percent, delayMs, ""));
    }
}
