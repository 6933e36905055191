package org.gavel.node.verification.simulation;

import java.util.List;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.IdentityKey;
import org.gavel.protocol.seal.Operators;
import org.gavel.protocol.seal.Phrase;

/** Secures simulated clusters. They share one key, because deriving it is slow on purpose. */
public final class SimulatedSecurity {
    private static final String CLUSTER = WorldSettings.DEFAULTS.cluster();
    private static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), CLUSTER);
    /** All hosts share this identity key, so every name has an owner and none is refused. */
    private static final Operators SHARED_IDENTITY = new Operators(List.of(), IdentityKey.make());

    private SimulatedSecurity() {}

    /** Makes every host that starts from now on encrypt and authenticate its datagrams. */
    public static void secure(World world) {
        world.network().admit(Admission.to(CLUSTER, KEY, SHARED_IDENTITY, () -> {}));
    }
}
