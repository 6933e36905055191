package org.gavel.protocol.identity;

/**
 * Identifies the machine on which a node runs: the nodes that fail together when it loses power or its network.
 *
 * <p>The IP address decides. Every operating system provides one, and it tells network namespaces apart, which share a
 * boot ID. All loopback addresses are one machine. Only availability depends on this, never safety.
 *
 * @param ipv4 the machine's address, most significant byte first
 */
public record MachineId(int ipv4) {
    private static final int LOOPBACK_NETWORK = 127;
    private static final MachineId LOCAL = new MachineId(LOOPBACK_NETWORK << 24 | 1);

    public static MachineId of(Address address) {
        boolean local = address.ipv4() >>> 24 == LOOPBACK_NETWORK || address.ipv4() == 0;
        return local ? LOCAL : new MachineId(address.ipv4());
    }

    /** Returns true for the machine of a cluster that runs on loopback. */
    public boolean isLocal() {
        return equals(LOCAL);
    }

    /** Returns the IP address, such as {@code 192.168.1.7}. */
    @Override
    public String toString() {
        return new Address(ipv4, 0).host();
    }
}
