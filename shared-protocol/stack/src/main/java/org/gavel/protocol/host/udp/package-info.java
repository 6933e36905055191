/**
 * The real machine. Purpose: {@link org.gavel.protocol.host.Host} on one thread, one NIO selector, the real clock and IPv4 UDP.
 * <p>Source: protocol.md section 5.
 * <p>Sockets: one unicast channel on a port of its own, which all others answer to; the discovery channel, shared by every process of the machine;
 * and, for each watched peer, a connected channel on the unicast port, because only a connected one hears that the peer's port is unreachable. The
 * kernel gives a datagram to the connected channel of its sender, if there is one, else to the unicast channel (verified on Linux 6).
 * Where a port cannot be shared like this, as on Windows, the connected channel has a port of its own and carries only
 * {@code CrashProbe}s. {@code SocketPolicy} says which of the two applies.
 * <p>A flood: what the door of a closed cluster keeps out may take a twentieth of this host's time ({@code Allowance}, {@code PublicChannel}). Beyond that the channels that anybody can write to are read now
 * and then only, and the kernel drops the rest. Members do not wait among it: whoever is let in meanwhile gets a connected channel, too ({@code PeerChannels}), and those are always read. Where
 * the kernel does not sort so ({@code Machine} tries it out), everything is read as it comes.
 * <p>A broadcast leaves by one way, {@code DiscoveryRoute}, and every host listens to both: the broadcast address, or multicast on the
 * same card where that has none, or where nobody hears it (127.255.255.255 on macOS).
 * <p>Its address: a host that receives on a card looks once a second whether the machine still has that address ({@code AddressWatch}); where it has another one, both
 * channels are opened there, the same peers are watched, and the receiver is notified. {@code NetworkFailover} decides when it returns to a network that it had to leave.
 * <p>A pass ({@code HostLoop}): select; read every ready channel until empty or {@code DATAGRAMS_PER_CHANNEL_MAX}; crash hints; tasks posted by other threads; due
 * timers; then the end of the pass in its ranks; a short write of the store, for which a {@code SpareThread} covers, and its completions.
 * While datagrams follow each other closely it looks for the next before it sleeps ({@code Polling}).
 * A host that has been reading for seconds without catching up discards the rest ({@code Backlog}).
 * A paused host does none of it and hears afterwards what its sockets kept.
 * <p>Invariants: an I/O error on a send is a lost datagram, counted; an I/O error on a receive never ends the loop; a callback that throws is
 * reported to the failure sink and the loop goes on, unless it is an {@link java.lang.Error}.
 * <p>Limits: {@code DATAGRAM_BYTES_MAX}, {@code DATAGRAMS_PER_CHANNEL_MAX}, {@code WATCHED_MAX}, {@code TALKING_MAX}, {@code POSTED_MAX}, {@code ADDRESSES_MAX},
 * {@code SocketPolicy.bufferBytes}. What arrives between bind and connect of a watched peer's channel (some 20 us) the kernel may give to that channel,
 * and {@code connect} discards it, the peer's own datagrams above all: a loss that links repair, once per watch. Measured with 125,000 datagrams a
 * second from strangers: 0.1 lost per watch. (Binding that channel to the wildcard address first loses far more.)
 * <p>Tested in {@code UdpHostTest}, {@code ExclusivePortTest}, {@code SmallBuffersTest}, {@code PublicChannelTest}, {@code SecuredHostsTest}, {@code BindAddressTest}, {@code LocalProcessTest}, and on networks of their own in {@code NetworksIT} of the nodes.
 */
package org.gavel.protocol.host.udp;
