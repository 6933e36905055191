package org.gavel.protocol.link;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/** All links of one party. See the package description for the protocol. */
public final class LinkLayer implements Links, DatagramReceiver {
    /** An unnumbered message above this is refused: it would be a burst of 50 datagrams that nobody repairs. */
    public static final int UNNUMBERED_BYTES_MAX = 64 << 10;
    /** How often one that has moved shows itself to those who only know where it was. */
    private static final long GREETING_EVERY_MS = 1000;
    /** No process counts this far, so a higher link number is nonsense, and skipping it could overflow the counter. */
    private static final long LINK_NUMBER_MAX = Long.MAX_VALUE / 2;
    private static final byte[] NO_FRAME = new byte[0];

    private final Host host;
    private final NodeRef self;
    private final LinkListener listener;
    private final LinkSettings settings;
    private final Tally tally = new Tally();
    private final Outlet outlet;
    private final Inlet inlet;
    private final Detours detours;
    private final Impairment impairment;
    private final MessageCodec codec = new MessageCodec();
    private final PeerAddresses whereabouts;
    private final CrashWatch crashWatch;
    private final AddressGuard guard;
    private final TwinDetector twins;
    private final OperatorAuthenticator operatorsWords;

    private final LinkTable links;
    private final ArrayDeque<Outgoing> toSelf = new ArrayDeque<>();
    private ArrayList<Link> dirty = new ArrayList<>();
    private ArrayList<Link> flushing = new ArrayList<>();
    private List<NodeRef> relays = List.of();
    private boolean ignoringRelays;
    private boolean flushPlanned;
    private Host.Cancellable greeting;
    /** Counts up over all links, so that a forgotten link's number never comes again. */
    private long linkNumbers;

    /** What was encoded last: the same message often goes to several peers in a row. */
    private Message lastMessage;
    private long lastGroup;
    private byte[] lastFrame;

    public LinkLayer(Host host, NodeRef self, String clusterName, LinkListener listener, LinkSettings settings) {
        this.host = host;
        this.self = self;
        this.listener = listener;
        this.settings = settings;
        linkNumbers = host.firstNumber();
        long cluster = DatagramCodec.clusterId(clusterName);
        detours = new Detours(host, () -> relays.stream().map(relay -> current(relay).address()).toList(), this::sendPathCheck);
        impairment = new Impairment(host, tally);
        outlet = new Outlet(host, self.peer(), cluster, tally, codec, detours, impairment);
        whereabouts = new PeerAddresses(host, (at, peer, question) -> sendUnreliable(at, peer, LINK_GROUP, question));
        links = new LinkTable(host, settings, tally, whereabouts, this::onTimer);
        crashWatch = new CrashWatch(host, settings.linksMax());
        guard = new AddressGuard(host, outlet, detours, this::onVerified);
        twins = new TwinDetector(host, outlet, listener);
        operatorsWords = new OperatorAuthenticator(this, host, self.peer(), codec, listener);
        inlet = new Inlet(this, host, self.peer(), cluster, listener, settings, tally, outlet, detours);
    }

    public LinkLayer(Host host, NodeRef self, String clusterName, LinkListener listener) {
        this(host, self, clusterName, listener, LinkSettings.DEFAULTS);
    }

    public LinkCounters counters() {
        return tally.counters(links.size());
    }

    // ---------------------------------------------------------------- injected faults

    /** Applies these faults to all datagrams from now on, in place of the earlier ones. */
    public void impair(Collection<InjectedFault> faults) {
        impairment.set(faults);
    }

    /** Says which peers are clients, for {@link InjectedFault.Kind#LOSE_TO_CLIENTS}. */
    public void clients(Predicate<PeerId> isClient) {
        impairment.clients(isClient);
    }

    public boolean isIsolated() {
        return impairment.isIsolated();
    }

    Impairment impairment() {
        return impairment;
    }

    // ---------------------------------------------------------------- sending

    @Override
    public boolean send(NodeRef to, long group, Message message) {
        return send(to, group, message, SendObserver.NONE);
    }

    @Override
    public boolean send(NodeRef to, long group, Message message, SendObserver observer) {
        if (to.sameStart(self)) {
            return sendToSelf(group, message);
        }
        Link link = links.find(to.peer());
        if (link != null && link.send.room() == 0) {
            return full(link);
        }
        byte[] frame = encode(group, message);
        if (frame.length > MessageCodec.MESSAGE_BYTES_MAX) {
            tally.tooLarge++;
            return false;
        }
        if (link == null) {
            link = links.open(to.peer());
            whereabouts.ofUnlinked(to.peer(), to.address());
        }
        if (link == null) {
            return false;
        }
        link.ref = to;
        if (message.needsSignature()) {
            operatorsWords.said(message, frame);
        }
        if (!link.send.accepts(frame.length)) {
            return full(link);
        }
        int datagramBytesMax = host.staysHere(link.address()) ? DatagramCodec.LOCAL_DATAGRAM_BYTES_MAX : DatagramCodec.DATAGRAM_BYTES_MAX;
        Outgoing outgoing = new Outgoing(group, message, frame, datagramBytesMax);
        outgoing.observer = observer;
        link.send.add(outgoing, host.nowMs());
        markDirty(link);
        return true;
    }

    private boolean full(Link link) {
        tally.windowFull++;
        link.send.refuse();
        return false;
    }

    private byte[] encode(long group, Message message) {
        if (message != lastMessage || group != lastGroup) {
            lastFrame = codec.encode(group, message);
            lastMessage = message;
            lastGroup = group;
        }
        return lastFrame;
    }

    private boolean sendToSelf(long group, Message message) {
        if (toSelf.size() >= settings.windowMessagesMax()) {
            tally.windowFull++;
            return false;
        }
        toSelf.add(new Outgoing(group, message, NO_FRAME, DatagramCodec.DATAGRAM_BYTES_MAX));
        if (toSelf.size() == 1) {
            host.atEndOfPass(this::deliverToSelf);
        }
        return true;
    }

    private void deliverToSelf() {
        for (int n = toSelf.size(); n > 0; n--) {
            Outgoing own = toSelf.remove();
            if (n == 1 && !toSelf.isEmpty()) {
                host.atEndOfPass(this::deliverToSelf);
            }
            tally.delivered++;
            listener.onMessage(self.peer(), host.address(), own.group, own.message);
        }
    }

    /** Returns how many messages could still be queued to this peer. */
    int room(NodeRef to) {
        if (to.sameStart(self)) {
            return settings.windowMessagesMax() - toSelf.size();
        }
        Link link = links.find(to.peer());
        return link == null ? settings.windowMessagesMax() : link.send.room();
    }

    @Override
    public void sendUnreliable(NodeRef to, long group, Message message) {
        if (message instanceof Message.ProbeRequest request && impairment.separatesFrom(request.target().peer())) {
            return; // No relay bridges an injected partition, so a relayed answer would keep a useless peer alive for ever.
        }
        Address at = linkedAt(to.peer());
        sendUnreliable(at != null ? at : whereabouts.ofUnlinked(to.peer(), to.address()), to.peer(), group, message);
    }

    /** Where the link to this peer goes, or null without one: another reference to the same peer may name the address of a process before. */
    private Address linkedAt(PeerId peer) {
        Link link = links.find(peer);
        Address at = link == null ? null : link.address();
        return at == null || at.equals(Address.NONE) ? null : at;
    }

    /** Exactly there, wherever the receiver is looked for. */
    @Override
    public void sendUnreliable(Address to, PeerId receiver, long group, Message message) {
        if (receiver.equals(self.peer())) {
            sendToSelf(group, message);
            return;
        }
        byte[] frame = unnumberedFrame(group, message);
        if (frame.length > 0) {
            outlet.unnumbered(links.find(receiver), to, receiver, frame);
        }
        if (message instanceof Message.Probe probe) {
            detours.onUnanswered(to, listener.repeatPauseMs(probe.target()));
            if (group != LINK_GROUP && linkedAt(probe.target()) == null) {
                whereabouts.ofUnlinked(probe.target(), to); // If the peer has sent from another address, the next probe goes there.
            }
        }
    }

    @Override
    public void broadcast(long group, Message message) {
        byte[] frame = unnumberedFrame(group, message);
        if (frame.length > 0) {
            outlet.unnumbered(null, null, PeerId.UNKNOWN, frame);
        }
    }

    private byte[] unnumberedFrame(long group, Message message) {
        byte[] frame = encode(group, message);
        if (frame.length > UNNUMBERED_BYTES_MAX) {
            tally.tooLarge++;
            return NO_FRAME;
        }
        return frame;
    }

    // ---------------------------------------------------------------- the end of a pass

    /** This link has something to send, or an acknowledgement that is due: it leaves at the end of the pass. */
    void markDirty(Link link) {
        if (!link.dirty) {
            link.dirty = true;
            dirty.add(link);
        }
        if (!flushPlanned) {
            flushPlanned = true;
            host.atFlush(this::flush);
        }
    }

    private void flush() {
        flushPlanned = false;
        lastMessage = null;
        lastFrame = null;
        ArrayList<Link> now = dirty;
        dirty = flushing;
        flushing = now;
        for (int i = 0; i < now.size(); i++) {
            Link link = now.get(i);
            link.dirty = false;
            flush(link);
        }
        now.clear();
    }

    private void flush(Link link) {
        if (link.send.number == 0 && link.send.hasPending()) {
            link.send.number = ++linkNumbers;
        }
        for (SendUnit unit = link.send.nextUnit(); unit != null; unit = link.send.nextUnit()) {
            link.touchedMs = host.nowMs();
            outlet.data(link, unit);
        }
        if (link.receive.ackAtOnce || link.receive.unacknowledged >= settings.ackEveryDatagrams()) {
            outlet.ack(link);
        }
        arm(link);
    }

    void arm(Link link) {
        link.arm(host);
    }

    private void onTimer(Link link) {
        long now = host.nowMs();
        if (link.receive.ackAtMs <= now) {
            link.receive.ackAtOnce = true;
            markDirty(link);
        }
        boolean overdue = false;
        if (Math.min(link.send.resendAtMs(), link.send.announceAtMs()) <= now) {
            link.send.pauseMs = Math.max(listener.repeatPauseMs(link.peer), impairment.resendPauseMs(link.peer)); // This may put both off.
            link.send.forgiveLateTimer(now);
        }
        if (link.send.resendAtMs() <= now) {
            overdue = link.send.isOverdue(now);
            link.send.onResendTimer(now);
            markDirty(link);
        } else if (link.send.announceAtMs() <= now) {
            outlet.announce(link);
        }
        boolean report = link.send.reportAtMs() <= now;
        if (report) {
            link.send.reported(now);
        }
        arm(link);
        if (overdue) {
            detours.onUnanswered(link.address(), link.send.pauseMs);
        }
        if (report) {
            listener.onUnacknowledged(link.peer);
        } else if (overdue) {
            listener.onOverdue(link.peer);
        }
    }

    LinkTable links() {
        return links;
    }

    /** Drops everything that is sent from now on. */
    public void stopSending() {
        outlet.close();
    }

    @Override
    public void close(NodeRef peer) {
        Link link = links.find(peer.peer());
        if (link != null) {
            closeSending(link);
        }
    }

    /**
     * Ends the sending direction; the next send opens a new number. The receiving direction stays: what the peer still sends on its
     * own number arrives without a hole, and it needs no news of having been given up.
     */
    void closeSending(Link link) {
        List<Outgoing> undelivered = link.send.close();
        if (!undelivered.isEmpty()) {
            NodeRef ref = link.ref;
            host.atEndOfPass(() -> undelivered.forEach(m -> listener.onUndelivered(ref, m.group, m.message)));
        }
    }

    /** The peer has received this link number from another process with this identity, so this one continues above it. */
    void skipNumber(Link link, long taken) {
        if (taken <= LINK_NUMBER_MAX) {
            linkNumbers = Math.max(linkNumbers, taken);
            if (link.send.number != 0 && link.send.number <= taken) {
                closeSending(link);
            }
        }
    }

    @Override
    public long silentMs(PeerId peer) {
        Link link = links.find(peer);
        return link == null ? 0 : host.nowMs() - link.heardMs;
    }

    @Override
    public long roundTripMicros(NodeRef peer) {
        Link link = links.find(peer.peer());
        return link == null ? 0 : link.send.roundTrip.smoothedMicros();
    }

    @Override
    public boolean isWired(NodeRef peer) {
        Link link = links.find(peer.peer());
        return link != null && link.send.roundTrip.isWired(host.staysHere(peer.address()), host.nowMs());
    }

    @Override
    public long resendTimerMs(NodeRef peer) {
        Link link = links.find(peer.peer());
        return link == null ? settings.resendInitialMs() : link.send.roundTrip.patienceMs(host.nowMs());
    }

    // ---------------------------------------------------------------- what comes in

    @Override
    public void onDatagram(Address from, byte[] bytes, int length) {
        inlet.onDatagram(from, bytes, length);
    }

    @Override
    public void observeHoldBack(HoldBackObserver observer) {
        inlet.observeHoldBack(observer);
    }

    @Override
    public void watch(NodeRef peer) {
        crashWatch.add(peer.peer(), current(peer).address());
    }

    @Override
    public void unwatch(NodeRef peer) {
        crashWatch.remove(peer.peer(), current(peer).address());
    }

    // ---------------------------------------------------------------- other addresses

    @Override
    public void onCrashed(NodeRef peer) {
        detours.onCrashed(current(peer).address());
    }

    @Override
    public boolean isDirect(NodeRef peer) {
        return !detours.isUnanswered(current(peer).address());
    }

    @Override
    public void relays(List<NodeRef> nodes) {
        relays = List.copyOf(nodes);
    }

    /** Drops or accepts what relays pass on. A receiver that ignores other machines must not hear them through a relay on its own. */
    public void ignoreRelays(boolean ignore) {
        ignoringRelays = ignore;
    }

    boolean isIgnoringRelays() {
        return ignoringRelays;
    }

    private void sendPathCheck(Address peer, Address relay) {
        outlet.along(peer, relay, new Message.PathCheck(false));
    }

    PeerAddresses whereabouts() {
        return whereabouts;
    }

    AddressGuard guard() {
        return guard;
    }

    TwinDetector twins() {
        return twins;
    }

    private void onVerified(PeerId peer, Address at) {
        whereabouts.onVerified(peer, at);
        crashWatch.moved(peer, at);
    }

    /** @param relay null if the check came directly */
    void onProcessCheck(PeerId peer, Address from, Address relay, Message.ProcessCheck check) {
        if (peer.equals(self.peer())) {
            twins.onCheck(from, relay, check);
        } else if (check.isAnswer()) {
            guard.onAnswer(peer, check);
        } else {
            Link link = links.find(peer);
            if (link != null && !twins.isOwn(check.knownAt())) {
                skipNumber(link, check.knownLink());
            }
            outlet.along(from, relay, twins.answer(check));
        }
    }

    @Override
    public NodeRef current(NodeRef peer) {
        Address linked = linkedAt(peer.peer());
        Address at = peer.sameStart(self) ? host.address() : linked != null ? linked : whereabouts.of(peer.peer(), peer.address());
        return at.equals(peer.address()) ? peer : new NodeRef(peer.uid(), peer.incarnation(), at, peer.name(), peer.process());
    }

    @Override
    public String keyOf(PeerId peer) {
        Link link = links.find(peer);
        return link == null ? "" : link.heardKey;
    }

    /** To one that looks for another party here: the system would say 'unreachable', had this one not taken the port. */
    void sayWhoIsHere(Address asker, PeerId itsPeer) {
        sendUnreliable(asker, itsPeer, LINK_GROUP, new Message.ProbeReply(0, self.peer()));
    }

    void onLinkMessage(PeerId peer, Address from, Message message) {
        if (message instanceof Message.Probe question) {
            sendUnreliable(from, peer, LINK_GROUP, new Message.ProbeReply(question.nonce(), self.peer()));
        } else if (message instanceof Message.ProbeReply answer) {
            if (whereabouts.onReply(peer, from, answer)) {
                crashWatch.moved(peer, from);
            } else if (!peer.equals(crashWatch.at(from))) {
                onCrashHint(from);
            }
        } else if (message instanceof Message.WordWanted wish) {
            operatorsWords.onChallenge(peer, from, wish);
        } else if (message instanceof Message.Word word) {
            byte[] signed = operatorsWords.verify(peer, from, word);
            if (signed != null) {
                inlet.deliver(from, peer, signed, 0, signed.length, true);
            }
        }
    }

    OperatorAuthenticator operatorsWords() {
        return operatorsWords;
    }

    /** The party above hears it as if that peer had said it. */
    void tell(PeerId peer, Address at, Message message) {
        listener.onMessage(peer, at, NODE_GROUP, message);
    }

    /** Those who talk with this party hear at once where it is; the others need it when they are about to. */
    @Override
    public void onMoved() {
        twins.onMoved();
        links.all().filter(link -> link.address() != null).forEach(outlet::ack);
        if (greeting == null) {
            greet();
        }
    }

    private void greet() {
        outlet.greeting();
        greeting = host.schedule(GREETING_EVERY_MS, this::greet);
    }

    @Override
    public void onCrashHint(Address address) {
        PeerId peer = crashWatch.at(address);
        if (peer != null && !impairment.separatesFrom(peer)) {
            listener.onCrashHint(peer);
        }
    }
}
