package org.gavel.protocol.link;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;

/** Tracks whose ports the host watches. It maps addresses, which the host uses, to peers, which the protocols use. */
final class CrashWatch {
    private final Host host;
    private final int peersMax;
    private final Map<Address, PeerId> watched = new LinkedHashMap<>();

    /**
     * Creates a watch.
     *
     * @param peersMax the limit beyond which further peers get no crash hints
     */
    CrashWatch(Host host, int peersMax) {
        this.host = host;
        this.peersMax = peersMax;
    }

    void add(PeerId peer, Address at) {
        if (watched.size() < peersMax || watched.containsKey(at)) {
            watched.put(at, peer);
            host.watch(at);
        }
    }

    void remove(PeerId peer, Address at) {
        if (watched.remove(at, peer)) {
            host.unwatch(at);
        }
    }

    void moved(PeerId peer, Address to) {
        List<Address> before = watched.entrySet().stream()
                .filter(e -> e.getValue().equals(peer))
                .map(Map.Entry::getKey)
                .toList();
        before.forEach(at -> {
            remove(peer, at);
            add(peer, to);
        });
    }

    /** Returns the peer that is watched at this address, or null. */
    PeerId at(Address address) {
        return watched.get(address);
    }
}
