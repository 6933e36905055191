package org.gavel.node.runtime.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.trace.TraceEvent;
import org.gavel.protocol.trace.TraceProtocol;

/** Counts infrequent events from the node's trace. */
final class EventMeter {
    /** The label that distinguishes the ring from an auction in metrics that apply to both. */
    static final String GROUP = "group";

    static final String RING = "ring";
    static final String AUCTION = "auction";

    private final Counter elections;
    private final Counter leaderships;
    private final Counter suspicions;
    private final Counter lost;

    EventMeter(PrometheusRegistry registry) {
        elections = ofGroups("gavel_elections", "Elections that this node started", registry);
        leaderships = ofGroups("gavel_leaderships", "Times that this node became the leader", registry);
        suspicions = Counter.builder()
                .name("gavel_suspicions")
                .help("Times that this node suspected another one")
                .withoutExemplars()
                .register(registry);
        lost = Counter.builder()
                .name("gavel_peers_lost")
                .help("Suspected peers that were declared dead")
                .withoutExemplars()
                .register(registry);
    }

    private static Counter ofGroups(String name, String help, PrometheusRegistry registry) {
        Counter counter = Counter.builder()
                .name(name)
                .help(help)
                .labelNames(GROUP)
                .withoutExemplars()
                .register(registry);
        counter.initLabelValues(RING);
        counter.initLabelValues(AUCTION);
        return counter;
    }

    void onTrace(TraceEvent event) {
        switch (event.type()) {
            case STARTED -> elections.labelValues(group(event)).inc();
            case SERVING -> {
                if (event.isFrom(TraceProtocol.REPLICATION)) {
                    leaderships.labelValues(group(event)).inc();
                }
            }
            case SUSPECTED -> suspicions.inc();
            case DEAD -> lost.inc();
            default -> {}
        }
    }

    private static String group(TraceEvent event) {
        return event.group() == Links.RING_GROUP || event.group() == Links.NODE_GROUP ? RING : AUCTION;
    }
}
