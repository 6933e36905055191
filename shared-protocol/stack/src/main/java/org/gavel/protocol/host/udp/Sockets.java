package org.gavel.protocol.host.udp;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.gavel.protocol.host.Backlog;
import org.gavel.protocol.host.udp.PeerChannels.Peer;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Door;
import org.gavel.protocol.wire.ClusterListing;

/** The channels of one host. All calls on the host's thread. */
final class Sockets {
    /** Largest payload of a UDP datagram over IPv4. */
    static final int DATAGRAM_BYTES_MAX = 65_507;
    /** Read from one channel before the others, the timers and the end of the pass get their turn. */
    static final int DATAGRAMS_PER_CHANNEL_MAX = 256;

    /** Who gets what the sockets yield. */
    interface Sink {
        default Optional<ClusterListing> listing() {
            return Optional.empty();
        }

        void onDatagram(Address from, byte[] bytes, int length);

        void onSendFailed(Address to, IOException failure);
    }

    private final UdpHostSettings settings;
    private final SocketPolicy policy;
    private final Sink sink;
    private final Selector selector;
    private final AddressCache cache = new AddressCache();
    private final PeerChannels peers;
    private final Backlog backlog = new Backlog();
    private final LongSupplier clockNs;
    private final ByteBuffer out = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
    private final ByteBuffer in = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
    private final byte[] inBytes = new byte[DATAGRAM_BYTES_MAX];
    private final PublicChannel.Reader strangers = this::receiveFrom;
    private final Predicate<Peer> peerReader = this::readFrom;
    private Ports ports;
    private final Door door;
    private final List<Address> seeds;
    private long sent;
    private long sentBytes;
    private long received;
    private long receivedBytes;
    private long sendFailures;
    private long foreign;
    private long crashHints;
    private long notWatched;
    /** The datagram at hand was for the protocols. */
    private boolean letIn;
    /** Whether this iteration has left datagrams in a channel that had used its share. */
    private boolean hasUnread;
    private final SendFailures failures;
    private volatile int lastSender;

    Sockets(UdpHostSettings settings, SocketPolicy policy, Selector selector, Sink sink, LongSupplier clockNs)
            throws PortUnavailableException {
        this.settings = settings;
        this.policy = policy;
        this.selector = selector;
        this.sink = sink;
        this.clockNs = clockNs;
        failures = new SendFailures(System.getProperty("os.name"), settings.news());
        peers = new PeerChannels(selector);
        seeds = settings.seeds();
        ports = Ports.open(settings, policy, settings.bind(), 0, selector);
        door = settings.admission().door(new Sides());
        // Once for nothing: between bind and connect of a watched peer datagrams are lost, and the first time that would last for milliseconds.
        watch(local());
        unwatch(local());
        peers.closeUnwanted(peerReader);
    }

    /** Receives at another address from now on, on the same port if it is free there; whom it watched it goes on watching. */
    void moveTo(BindAddress bind) throws PortUnavailableException {
        Ports next = Ports.open(settings, policy, bind, local().port(), selector);
        List<Address> watched = peers.watched();
        close();
        ports = next;
        lastSender = 0;
        watched.forEach(this::watch);
    }

    BindAddress bind() {
        return ports.bind();
    }

    Address local() {
        return ports.local();
    }

    String senderKey() {
        return door.senderKey();
    }

    Door door() {
        return door;
    }

    SendFailures failures() {
        return failures;
    }

    /** Returns the IPv4 address of the last other machine that sent to this host's own port, or 0. Any thread may call it. */
    int lastSender() {
        return lastSender;
    }

    boolean hasChannelTo(Address peer) {
        return peers.to(peer) != null;
    }

    UdpCounters counters() {
        return new UdpCounters(sent, sentBytes, received, receivedBytes, sendFailures, foreign, crashHints, notWatched, door.refused(), backlog.shed());
    }

    // ---------------------------------------------------------------- sending

    /** @param to null: everybody */
    void send(Address to, byte[] datagram, int length) {
        door.send(to, datagram, length);
    }

    private void sendTo(Address to, byte[] datagram, int length) {
        fill(datagram, length);
        Peer peer = peers.to(to);
        try {
            if (peer != null && policy.sharesOwnPort()) {
                count(writeTo(peer, out), length, to.ipv4() != local().ipv4());
                return;
            }
            count(ports.unicast().send(out, cache.socket(to)), length, to.ipv4() != local().ipv4());
            if (peer != null && peer.takeProbeTurn(System.nanoTime())) {
                writeTo(peer, CrashProbe.create());
            }
        } catch (IOException e) {
            failed(to, e);
        }
    }

    private void sendToAll(byte[] datagram, int length) {
        for (InetSocketAddress target : ports.broadcastTargets()) {
            fill(datagram, length);
            try {
                count(ports.unicast().send(out, target), length, true);
            } catch (IOException e) {
                failures.onBroadcastFailed(e.getMessage(), System.nanoTime() / 1_000_000);
                failed(cache.address(target), e);
            }
        }
        for (Address seed : seeds) {
            sendTo(seed, datagram, length);
        }
    }

    private void fill(byte[] datagram, int length) {
        if (length > DATAGRAM_BYTES_MAX) {
            throw new IllegalArgumentException("a datagram holds at most " + DATAGRAM_BYTES_MAX + " bytes, not " + length);
        }
        out.clear().put(datagram, 0, length).flip();
    }

    /** A pending 'unreachable' of an earlier datagram is reported in place of sending this one: so it is sent once more. */
    private int writeTo(Peer peer, ByteBuffer datagram) throws IOException {
        try {
            return peer.channel().write(datagram);
        } catch (PortUnreachableException e) {
            peers.hint(peer);
            datagram.rewind();
            try {
                return peer.channel().write(datagram);
            } catch (PortUnreachableException again) {
                return 0;
            }
        }
    }

    private void count(int written, int length, boolean leavesMachine) {
        if (written == length) {
            sent++;
            sentBytes += length;
            if (leavesMachine) {
                failures.onSent();
            }
        } else {
            sendFailures++; // the socket's buffer is full
        }
    }

    private void failed(Address to, IOException failure) {
        sendFailures++;
        sink.onSendFailed(to, failure);
    }

    // ---------------------------------------------------------------- receiving

    /** Reads a ready channel until it is empty or has had its share of this pass. */
    void drain(SelectionKey key) {
        if (key.attachment() instanceof Peer peer) {
            drain(peer);
        } else {
            hasUnread |= ((PublicChannel) key.attachment()).read(strangers);
        }
    }

    private void drain(Peer peer) {
        int count = 0;
        while (count < DATAGRAMS_PER_CHANNEL_MAX && readFrom(peer)) {
            count++;
        }
        hasUnread |= count == DATAGRAMS_PER_CHANNEL_MAX;
    }

    /** Reads the channels that have rested for long enough: the selector does not tell of them. */
    void drainRested() {
        for (PublicChannel open : ports.open()) {
            if (open.isFlooded() && open.pauseLeftNs() <= 0) {
                open.read(strangers);
            }
        }
    }

    /** When {@link #drainRested} has work again; Long.MAX_VALUE: as things are, never. */
    long restLeftMs() {
        long leftNs = Long.MAX_VALUE;
        for (PublicChannel open : ports.open()) {
            leftNs = open.isFlooded() ? Math.min(leftNs, Math.max(0, open.pauseLeftNs())) : leftNs;
        }
        return leftNs == Long.MAX_VALUE ? leftNs : (leftNs + 999_999) / 1_000_000;
    }

    private boolean readFrom(Peer peer) {
        try {
            in.clear();
            // A closed or empty channel gives -1 or 0; so does an empty datagram, which is nobody's.
            if (peer.channel().read(in) <= 0) {
                return false;
            }
            if (backlog.sheds(clockNs.getAsLong())) {
                return true;
            }
            letIn = false;
            deliver(peer.address());
            peer.received(letIn);
            noteSender(peer.address());
        } catch (PortUnreachableException e) {
            peers.hint(peer);
        } catch (IOException e) {
            return false; // whatever the system reports of an earlier datagram: the loop goes on
        }
        return true;
    }

    private PublicChannel.ReadResult receiveFrom(PublicChannel open) {
        InetSocketAddress source;
        try {
            in.clear();
            source = (InetSocketAddress) open.channel().receive(in);
        } catch (IOException e) {
            return PublicChannel.ReadResult.NOTHING; // Windows reports an earlier datagram's ICMP error here: the loop goes on
        }
        if (source == null) {
            return PublicChannel.ReadResult.NOTHING;
        }
        if (backlog.sheds(clockNs.getAsLong())) {
            return PublicChannel.ReadResult.SHED;
        }
        if (CrashProbe.isIn(in)) {
            return PublicChannel.ReadResult.REJECTED;
        }
        if (ports.isDiscovery(open) && source.getAddress().isLoopbackAddress() != ports.bind().isLoopback()) {
            foreign++; // the discovery port hears all cards; an answer could not reach a sender of another one
            return PublicChannel.ReadResult.REJECTED;
        }
        Address from = cache.address(source);
        letIn = false;
        deliver(from);
        if (!ports.isDiscovery(open)) {
            noteSender(from);
        }
        if (letIn && open.isFlooded()) {
            peers.addActive(from, source, ports);
        }
        return letIn ? PublicChannel.ReadResult.ACCEPTED : PublicChannel.ReadResult.REJECTED;
    }

    private void noteSender(Address from) {
        if (letIn && from.ipv4() != lastSender && from.ipv4() != local().ipv4()) {
            lastSender = from.ipv4();
        }
    }

    private void deliver(Address from) {
        int length = in.flip().remaining();
        in.get(inBytes, 0, length);
        received++;
        receivedBytes += length;
        door.onDatagram(from, inBytes, length);
    }

    private final class Sides implements Door.Sides {
        private final SecureRandom random = new SecureRandom();

        @Override
        public void toNetwork(Address to, byte[] datagram, int length) {
            if (to == null) {
                sendToAll(datagram, length);
            } else {
                sendTo(to, datagram, length);
            }
        }

        @Override
        public void toProtocols(Address from, byte[] datagram, int length) {
            letIn = true;
            sink.onDatagram(from, datagram, length);
        }

        @Override
        public Optional<ClusterListing> listing() {
            return sink.listing();
        }

        @Override
        public long nowMs() {
            return System.nanoTime() / 1_000_000;
        }

        @Override
        public long secret() {
            return random.nextLong();
        }

        @Override
        public Address address() {
            return local();
        }
    }

    // ---------------------------------------------------------------- crash hints

    void watch(Address peer) {
        if (settings.crashHints() && !peers.watch(peer, cache.socket(peer), ports)) {
            notWatched++;
        }
    }

    void unwatch(Address peer) {
        peers.unwatch(peer);
    }

    /** The next peer that a hint came about, or null. */
    Address nextHint() {
        Address peer = peers.nextHint();
        if (peer != null) {
            crashHints++;
            readLastWords(peer);
        }
        return peer;
    }

    /** A peer may have said goodbye after this pass began to read. Its hint must not overtake that, or a shutdown looks like a crash. */
    private void readLastWords(Address address) {
        Peer peer = peers.to(address);
        if (peer != null && policy.sharesOwnPort()) {
            drain(peer);
        } else {
            ports.open().get(0).read(strangers);
        }
    }

    // ---------------------------------------------------------------- the end of a pass, and of all

    boolean hasWork() {
        return peers.hasWork();
    }

    /** Closes what is no longer wanted. */
    void endPass(long nowNs) {
        peers.evictSilent(nowNs);
        peers.closeUnwanted(peerReader);
        if (!hasUnread) {
            backlog.onCaughtUp();
        }
        hasUnread = false;
    }

    void close() {
        peers.close();
        ports.close();
    }
}
