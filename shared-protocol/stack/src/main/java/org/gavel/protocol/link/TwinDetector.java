package org.gavel.protocol.link;

import java.util.Map;
import java.util.Set;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.wire.Message;

/**
 * Tells this process from a twin: another process with the same node ID and incarnation, as after cloning a data
 * folder. A datagram with this endpoint's own identity proves nothing, because it may be an echo or may come from the
 * previous process. So its source address is challenged, and only an answer from another process counts.
 */
final class TwinDetector {
    /** A machine has a few interfaces, and a node has rarely more than one twin. Beyond this, the oldest is dropped. */
    private static final int ADDRESSES_MAX = 64;

    private static final long RETRY_MS = 100;
    /** An address gets this many copies of one challenge, and no new challenge until their time has passed. */
    private static final int ATTEMPTS = 10;

    private static final long MIXER = 0x9E37_79B9_7F4A_7C15L;

    private final Host host;
    private final Outlet outlet;
    private final LinkListener listener;
    private final long startedMs;
    private final long processId;
    /** The addresses that this process has or had. */
    private final Set<Address> ownAddresses = BoundedCollections.set(ADDRESSES_MAX);

    private final Set<Address> challenged = BoundedCollections.set(ADDRESSES_MAX);
    /** The addresses whose answer is awaited, by the nonce of their challenge. */
    private final Map<Long, Address> unanswered = BoundedCollections.map(ADDRESSES_MAX);
    /**
     * This process's uptime when it first heard of each twin. It always gives that twin the same figure, so that both
     * compare the same two numbers however late the messages are.
     */
    private final Map<Long, Long> uptimesMs = BoundedCollections.map(ADDRESSES_MAX);

    private final Set<Long> reported = BoundedCollections.set(ADDRESSES_MAX);

    TwinDetector(Host host, Outlet outlet, LinkListener listener) {
        this.host = host;
        this.outlet = outlet;
        this.listener = listener;
        startedMs = host.nowMs();
        // Clones may have the same first number, but not the same clocks and address as well.
        processId = ((host.firstNumber() * MIXER + host.nowNs()) * MIXER + host.wallClockMs()) * MIXER
                + host.address().hashCode();
        ownAddresses.add(host.address());
    }

    void onMoved() {
        ownAddresses.add(host.address());
    }

    boolean isOwn(Address address) {
        return address.equals(host.address()) || ownAddresses.contains(address);
    }

    /** Returns this process's answer to a peer's check. */
    Message.ProcessCheck answer(Message.ProcessCheck question) {
        return answer(question, 0);
    }

    private Message.ProcessCheck answer(Message.ProcessCheck question, long uptimeMs) {
        Address confirmed = isOwn(question.knownAt()) ? question.knownAt() : Address.NONE;
        return new Message.ProcessCheck(question.nonce(), true, processId, uptimeMs, confirmed, 0);
    }

    /**
     * Handles a datagram that names this endpoint as its sender.
     *
     * @param relay null if it came directly
     */
    void onOwnIdentity(Address from, Address relay) {
        if (!isOwn(from) && challenged.add(from)) {
            long nonce = host.random();
            unanswered.put(nonce, from);
            challenge(from, relay, nonce, ATTEMPTS);
        }
    }

    private void challenge(Address at, Address relay, long nonce, int attemptsLeft) {
        if (attemptsLeft == 0) {
            unanswered.remove(nonce);
            challenged.remove(at);
            return;
        }
        if (unanswered.containsKey(nonce)) {
            outlet.along(at, relay, new Message.ProcessCheck(nonce, false, processId, 0, Address.NONE, 0));
        }
        host.schedule(RETRY_MS, () -> challenge(at, relay, nonce, attemptsLeft - 1));
    }

    /** Handles a check that names this endpoint as its sender. */
    void onCheck(Address from, Address relay, Message.ProcessCheck check) {
        if (check.processId() == processId) {
            Address own = unanswered.remove(check.nonce());
            if (own != null) {
                ownAddresses.add(own);
            }
        } else if (!check.isAnswer()) {
            outlet.along(from, relay, answer(check, uptimeMsFor(check.processId())));
            onOwnIdentity(from, relay);
        } else if (unanswered.remove(check.nonce()) != null && reported.add(check.processId())) {
            int order = Long.compare(uptimeMsFor(check.processId()), check.uptimeMs());
            listener.onTwin(from, order == 0 ? processId < check.processId() : order > 0);
        }
    }

    private long uptimeMsFor(long twin) {
        return uptimesMs.computeIfAbsent(twin, key -> host.nowMs() - startedMs);
    }
}
