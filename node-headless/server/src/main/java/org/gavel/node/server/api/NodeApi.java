package org.gavel.node.server.api;

import org.gavel.node.server.auction.Auctions;
import org.gavel.node.server.context.NodeControl;
import org.gavel.protocol.context.NodeContext;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.monitor.Watchers;

/** The services that answer clients, operators and monitors on one node. */
public record NodeApi(
        LookupHandler lookups,
        RequestHandler requests,
        QueryQueue queries,
        FaultHandler faults,
        OperatorAudit audit,
        StatusPublisher status,
        Watchers watchers,
        RingHealth health,
        ReplicaReports replicas,
        LeftoverNodes leftovers,
        LostMachines lostMachines,
        DiskEraser eraser,
        StaleWebAddress staleWebAddress) {

    /** Constructs the services and gives each the collaborators that it needs. */
    public static NodeApi create(
            NodeContext context, CurrentRing current, Auctions auctions, LinkLayer links, NodeControl control) {

        Watchers watchers = new Watchers(context.host(), links, control::onMonitored);
        LeftoverNodes leftovers = new LeftoverNodes(context);
        RingHealth health = new RingHealth(context, current, leftovers);
        ReplicaReports replicas = new ReplicaReports(context, current, auctions, health);
        LostMachines lostMachines = new LostMachines(context, current);
        ClusterReporter reporter = new ClusterReporter(context, current, health, replicas, lostMachines);
        DiskEraser eraser = new DiskEraser(context, current, auctions, watchers);
        QueryQueue queries = new QueryQueue(context.host());
        StatusPublisher status = new StatusPublisher(context, current, auctions, health, watchers, links, control);
        return new NodeApi(
                new LookupHandler(context, current, auctions, health, replicas),
                new RequestHandler(context, current, auctions, health, reporter, eraser, queries, watchers, status),
                queries,
                status.faults(),
                new OperatorAudit(context, current),
                status,
                watchers,
                health,
                replicas,
                leftovers,
                lostMachines,
                eraser,
                new StaleWebAddress(context, current, control));
    }
}
