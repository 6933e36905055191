package org.gavel.protocol.host.udp;

import java.util.List;

/**
 * Remembers the network that a host had to leave, and decides when the host returns to it. The host stays away only if
 * it has met peers on the new network and had met none on the former one.
 */
final class NetworkFailover {
    /** Is null unless the host is away. */
    private BindAddress former;

    private boolean formerHadPeers;
    private boolean hasPeers;

    /** Notes that another machine of the present network has sent to this host. */
    void onPeerHeard() {
        hasPeers = true;
        if (!formerHadPeers) {
            former = null;
        }
    }

    void onMoved(BindAddress from, BindAddress to) {
        if (from.card().equals(to.card())) {
            return;
        }
        if (former != null && isFormer(to)) {
            hasPeers = formerHadPeers;
            former = null;
            formerHadPeers = false;
            return;
        }
        if (former == null && !from.provisional()) {
            former = from;
            formerHadPeers = hasPeers;
        }
        hasPeers = false;
    }

    boolean isAway() {
        return former != null;
    }

    /** Returns this machine's address on the former network, or null if that network is not among the available. */
    BindAddress wayBack(List<BindAddress> available) {
        return former == null
                ? null
                : available.stream().filter(this::isFormer).findFirst().orElse(null);
    }

    /** The same cable may lead to another network by now, and the same network may assign another address. */
    private boolean isFormer(BindAddress bind) {
        return bind.card().equals(former.card()) && former.isInSubnet(bind.ipv4());
    }
}
