package org.gavel.protocol.seal;

import org.gavel.protocol.identity.Address;

/**
 * The filter of an open cluster. It passes plaintext datagrams through unchanged, and detects a secured cluster of the
 * same name.
 */
final class PlaintextFilter implements Door {
    private final long cluster;
    private final Sides sides;
    private final SecuredClusterDetector detector;
    private long refused;

    PlaintextFilter(Admission admission, Sides sides) {
        this.cluster = admission.cluster();
        this.sides = sides;
        detector = new SecuredClusterDetector(admission);
    }

    @Override
    public void send(Address to, byte[] datagram, int length) {
        sides.toNetwork(to, datagram, length);
    }

    @Override
    public void onDatagram(Address from, byte[] datagram, int length) {
        if (EncryptedFormat.isOfCluster(datagram, length, cluster)) {
            if (EncryptedFormat.isEncrypted(datagram)) {
                refused++;
                detector.onSecuredTraffic(sides.nowMs());
                return;
            }
            if (!from.equals(sides.address())) {
                detector.understood();
            }
        }
        sides.toProtocols(from, datagram, length);
    }

    @Override
    public long refused() {
        return refused;
    }
}
