package org.gavel.protocol.seal;

import java.util.List;
import org.gavel.protocol.wire.DatagramCodec;

/**
 * Describes how a host takes part in a cluster.
 *
 * @param cluster the cluster ID, or 0 for a host that is not tied to one cluster and is never secured
 * @param key the cluster key, or null for an open cluster
 * @param operators the operators whose commands the host accepts
 * @param whenClosed is called periodically on the host's thread while the only reachable cluster of that name is a
 *     secured one that rejects this host
 */
public record Admission(long cluster, ClusterKey key, Operators operators, Runnable whenClosed) {
    public static final Admission ANYWHERE = new Admission(0, null, Operators.NONE, () -> {});

    /** Returns the settings for a cluster without known operators. A null key means an open cluster. */
    public static Admission to(String cluster, ClusterKey key, Runnable whenClosed) {
        return to(cluster, key, new Operators(List.of(), null), whenClosed);
    }

    /** Returns the settings for a host that knows the operators or acts as one. */
    public static Admission to(String cluster, ClusterKey key, Operators operators, Runnable whenClosed) {
        return new Admission(
                DatagramCodec.clusterId(cluster), key, key == null ? Operators.NONE : operators, whenClosed);
    }

    /** Returns a copy that also runs {@code next} when a secured cluster rejects the host. */
    public Admission andWhenClosed(Runnable next) {
        return new Admission(cluster, key, operators, () -> {
            whenClosed.run();
            next.run();
        });
    }

    public boolean isSealed() {
        return key != null;
    }

    /** Creates the ingress filter for one incarnation of one host. */
    public Door door(Door.Sides sides) {
        return new SurveyFilter(key == null ? new PlaintextFilter(this, sides) : new SecuredFilter(this, sides), sides);
    }
}
