package org.gavel.protocol.seal;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.DatagramCodec;

/** Accepts only fresh datagrams from senders that know the cluster's passphrase. See the package description. */
final class SecuredFilter implements Door {
    /** The minimum interval between two notices that the cluster is secured, across all senders without the key. */
    private static final long NOTICE_INTERVAL_MS = 100;
    /** Largest payload of a UDP datagram. */
    private static final int DATAGRAM_BYTES_MAX = 65_507;

    private final long cluster;
    private final Sides sides;
    private final SecuredClusterDetector detector;
    private final SessionKeys keys;
    private final PeerSession.Mark self;
    private final DatagramEncryptor encryptor;
    private final KnownPeers peers = new KnownPeers();
    private final byte[] notice;
    private final Operators operators;
    /** The proof of this session's identity, or an empty string if the user has no key. */
    private final String identityProof;

    private final byte[] opened = new byte[DATAGRAM_BYTES_MAX];
    private long nextNoticeMs = Long.MIN_VALUE;
    private long refused;
    private String senderKey = "";

    SecuredFilter(Admission admission, Sides sides) {
        this.cluster = admission.cluster();
        this.sides = sides;
        detector = new SecuredClusterDetector(admission);
        keys = new SessionKeys(admission.key());
        byte[] mark = keys.newMark(sides::secret);
        self = PeerSession.Mark.at(mark, 0);
        encryptor = new DatagramEncryptor(cluster, mark, keys.keyOf(mark, 0), sides.nowMs());
        notice = EncryptedFormat.notice(cluster);
        operators = admission.operators();
        identityProof = operators.own() == null ? "" : operators.own().proofFor(mark);
        // Warm up the ciphers. Their first use takes about 0.1 s, during which peers would suspect this host.
        int length = encryptor.encrypt(EncryptedFormat.DATA, notice, notice.length, sides.nowMs());
        new PeerSession(self, keys.keyOf(mark, 0)).decrypt(encryptor.encrypted(), length, opened);
        IdentityKey.verifyProof(identityProof, mark);
    }

    @Override
    public void send(Address to, byte[] datagram, int length) {
        int sealedLength = encryptor.encrypt(EncryptedFormat.DATA, datagram, length, sides.nowMs());
        sides.toNetwork(to, encryptor.encrypted(), sealedLength);
    }

    @Override
    public void onDatagram(Address from, byte[] datagram, int length) {
        if (length < EncryptedFormat.BYTES
                || !EncryptedFormat.isOfCluster(datagram, length, cluster)
                || !EncryptedFormat.isEncrypted(datagram)) {
            onPlaintext(from, datagram, length);
            return;
        }
        long high = EncryptedFormat.longAt(datagram, EncryptedFormat.MARK_AT);
        long low = EncryptedFormat.longAt(datagram, EncryptedFormat.MARK_AT + 8);
        if (high == self.high() && low == self.low()) {
            return; // This is the host's own broadcast.
        }
        PeerSession sender = peers.find(high, low);
        if (sender == null) {
            if (!keys.isOurs(datagram, EncryptedFormat.MARK_AT)) {
                reject(from);
                return;
            }
            sender = new PeerSession(new PeerSession.Mark(high, low), keys.keyOf(datagram, EncryptedFormat.MARK_AT));
        }
        open(from, sender, datagram, length);
    }

    private void open(Address from, PeerSession sender, byte[] datagram, int length) {
        long nowMs = sides.nowMs();
        long number = EncryptedFormat.longAt(datagram, EncryptedFormat.NUMBER_AT);
        int sentMs = DatagramCodec.intAt(datagram, EncryptedFormat.SENT_AT);
        boolean isHandshake = EncryptedFormat.isHandshake(datagram);
        int plain = sender.isWorthDecrypting(number, sentMs, isHandshake, nowMs)
                ? sender.decrypt(datagram, length, opened)
                : -1;
        if (plain < 0) {
            refused++;
            return;
        }
        detector.understood();
        sender.lastReceivedMs = nowMs;
        if (isHandshake) {
            onHandshake(from, sender, number, sentMs, nowMs, plain);
        } else if (sender.accept(number, sentMs, nowMs)) {
            senderKey = sender.provenKey;
            sides.toProtocols(from, opened, plain);
        } else {
            sender.hold(from, number, sentMs, Arrays.copyOf(opened, plain));
            challenge(from, sender, nowMs);
        }
    }

    // ---------------------------------------------------------------- handshakes

    /**
     * Challenges a peer. An unverified peer's datagrams may be replays, so they are buffered until it responds. A
     * verified peer is challenged too if its clock seems to have stopped.
     */
    private void challenge(Address to, PeerSession sender, long nowMs) {
        if (sender.mayChallenge(nowMs)) {
            sendHandshake(to, sender, new Handshake(true, null, 0), nowMs);
        }
    }

    private void onHandshake(Address from, PeerSession sender, long number, int sentMs, long nowMs, int length) {
        Handshake handshake = Handshake.read(opened);
        List<PeerSession.Held> buffered = List.of();
        if (self.equals(handshake.challenger()) && sender.isResponse(handshake.challenge(), nowMs)) {
            if (sender.isUnverified()) {
                peers.promote(sender);
            }
            buffered = sender.markVerified(number, sentMs, nowMs);
            String text = new String(opened, Handshake.BYTES, length - Handshake.BYTES, StandardCharsets.UTF_8);
            operators.learn(text);
            sender.provenKey =
                    sender.provenKey.isEmpty() ? IdentityKey.verifyProof(text, sender.mark.bytes()) : sender.provenKey;
        } else {
            sender.greeted(number);
        }
        if (handshake.challenges()) {
            sendHandshake(
                    from,
                    sender,
                    new Handshake(sender.isUnverified() && sender.mayChallenge(nowMs), sender.mark, number),
                    nowMs);
        }
        // Deliver after the response is sent. Otherwise replies to these would reach a peer that has not verified this
        // host.
        for (PeerSession.Held datagram : buffered) {
            senderKey = sender.provenKey;
            sides.toProtocols(datagram.from(), datagram.plain(), datagram.plain().length);
        }
    }

    private void sendHandshake(Address to, PeerSession receiver, Handshake handshake, long nowMs) {
        byte[] text = (operators.toHandshakeText() + "\n" + identityProof).getBytes(StandardCharsets.UTF_8);
        byte[] payload = Arrays.copyOf(handshake.bytes(), Handshake.BYTES + text.length);
        System.arraycopy(text, 0, payload, Handshake.BYTES, text.length);
        int length = encryptor.encrypt(EncryptedFormat.HANDSHAKE, payload, payload.length, nowMs);
        if (handshake.challenges()) {
            receiver.onChallengeSent(encryptor.number(), nowMs);
            if (receiver.isUnverified()) {
                peers.add(receiver);
            }
        }
        sides.toNetwork(to, encryptor.encrypted(), length);
    }

    // ---------------------------------------------------------------- senders without the passphrase

    private void onPlaintext(Address from, byte[] datagram, int length) {
        if (Arrays.equals(datagram, 0, length, notice, 0, notice.length)) {
            refused++;
            detector.onSecuredTraffic(
                    sides.nowMs()); // A notice is never answered, or two clusters would exchange notices forever.
        } else if (EncryptedFormat.isOfCluster(datagram, length, cluster)) {
            reject(from);
        } else {
            refused++;
        }
    }

    /** Rejects a datagram. The sender learns only that the cluster is secured, so that it can tell its user. */
    private void reject(Address from) {
        refused++;
        long nowMs = sides.nowMs();
        if (nowMs >= nextNoticeMs) {
            nextNoticeMs = nowMs + NOTICE_INTERVAL_MS;
            sides.toNetwork(from, notice, notice.length);
        }
    }

    @Override
    public String senderKey() {
        return senderKey;
    }

    @Override
    public long refused() {
        return refused;
    }
}
