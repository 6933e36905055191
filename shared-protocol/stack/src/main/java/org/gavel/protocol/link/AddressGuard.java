package org.gavel.protocol.link;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.wire.Message;

/**
 * Keeps a link with the address at which its peer still answers. When the peer's identity appears at another address,
 * the datagrams from there are held, and both addresses are asked which process they belong to.
 *
 * <ul>
 *   <li>If the process is the same, it has moved or has several interfaces, and the link follows at once.
 *   <li>If the established address stays silent, the link follows after {@link #WAIT_MS}.
 *   <li>Otherwise the new address belongs to a twin, and its datagrams are dropped.
 * </ul>
 *
 * <p>Another port on the same machine nearly always means a restart, so the link follows without asking. It returns if
 * the former port turns out to be alive.
 */
final class AddressGuard {
    /** The established address has this long to show that it is alive. */
    static final long WAIT_MS = 200;

    private static final int ROUNDS = 5;
    /** This exceeds a ring whose nodes all move at once. Further peers wait for a retransmission. */
    private static final int DISPUTES_MAX = 256;
    /** This covers what a peer sends in a round trip. The link retransmits the rest. */
    private static final int HELD_MAX = 16;

    /**
     * A datagram that waits for the decision.
     *
     * @param linkNumber is 0 for an unnumbered datagram
     * @param receive passes it to the link
     */
    record Held(long linkNumber, Runnable receive) {}

    /** One of the two addresses in a dispute. */
    private static final class Claim {
        final Address at;
        /** Is null for the direct path. */
        final Address relay;

        final long nonce;
        /** Is null until the address has answered. */
        Message.ProcessCheck answer;

        Claim(Address at, Address relay, long nonce) {
            this.at = at;
            this.relay = relay;
            this.nonce = nonce;
        }
    }

    private record Dispute(Link link, Claim established, Claim newcomer, List<Held> held) {}

    private final Host host;
    private final Outlet outlet;
    private final Detours detours;
    private final BiConsumer<PeerId, Address> onVerified;
    private final Map<PeerId, Dispute> disputes = new LinkedHashMap<>();

    /**
     * Creates a guard.
     *
     * @param onVerified receives the address to which a peer's datagrams must be sent from now on
     */
    AddressGuard(Host host, Outlet outlet, Detours detours, BiConsumer<PeerId, Address> onVerified) {
        this.host = host;
        this.outlet = outlet;
        this.detours = detours;
        this.onVerified = onVerified;
    }

    /** Returns true if the link accepts a datagram at once, although it is not from the established address. */
    boolean admits(Link link, Address from) {
        if (link.heardAt == null) {
            return true;
        }
        if (from.equals(link.aliasAt)) {
            link.aliasAt = link.heardAt;
            return true;
        }
        boolean isRestart = from.ipv4() == link.heardAt.ipv4()
                && !from.equals(link.replacedAt)
                && !from.equals(link.twinAt)
                && !isNewcomer(link, from);
        if (isRestart) {
            disputes.remove(link.peer);
            link.replacedAt = link.heardAt;
            link.aliasAt = null;
        }
        return isRestart;
    }

    private boolean isNewcomer(Link link, Address at) {
        Dispute dispute = disputes.get(link.peer);
        return dispute != null && dispute.newcomer.at.equals(at);
    }

    /** Holds a datagram that was not admitted, and starts to ask both addresses. */
    void hold(Link link, Address from, Address relay, Held datagram) {
        open(link, from, relay);
        if (isNewcomer(link, from) && disputes.get(link.peer).held.size() < HELD_MAX) {
            disputes.get(link.peer).held.add(datagram);
        }
    }

    private void open(Link link, Address from, Address relay) {
        if (!disputes.containsKey(link.peer) && disputes.size() < DISPUTES_MAX) {
            long nonce = host.random();
            Claim established = new Claim(link.heardAt, detours.relayTo(link.heardAt), ~nonce);
            Dispute dispute = new Dispute(link, established, new Claim(from, relay, nonce), new ArrayList<>());
            disputes.put(link.peer, dispute);
            link.isSilent = true;
            ask(dispute, ROUNDS);
        }
    }

    private void ask(Dispute dispute, int roundsLeft) {
        if (disputes.get(dispute.link.peer) != dispute) {
            return;
        }
        if (roundsLeft == 0) {
            onTimeout(dispute);
            return;
        }
        ask(dispute.established, Address.NONE, 0);
        ask(dispute.newcomer, dispute.established.at, dispute.link.receive.number);
        host.schedule(WAIT_MS / ROUNDS, () -> ask(dispute, roundsLeft - 1));
    }

    private void ask(Claim claim, Address knownAt, long knownLink) {
        if (claim.answer == null) {
            outlet.along(claim.at, claim.relay, new Message.ProcessCheck(claim.nonce, false, 0, 0, knownAt, knownLink));
        }
    }

    /** Matches an answer by its nonce, because a machine with several interfaces may answer from another one. */
    void onAnswer(PeerId peer, Message.ProcessCheck answer) {
        Dispute dispute = disputes.get(peer);
        if (dispute == null) {
            return;
        }
        Claim established = dispute.established;
        Claim newcomer = dispute.newcomer;
        if (answer.nonce() == established.nonce) {
            established.answer = answer;
        } else if (answer.nonce() == newcomer.nonce) {
            newcomer.answer = answer;
        }
        if (newcomer.answer == null) {
            return;
        }
        boolean isSameProcess = newcomer.answer.knownAt().equals(established.at)
                || established.answer != null && established.answer.processId() == newcomer.answer.processId();
        if (isSameProcess) {
            follow(dispute, true);
        } else if (newcomer.at.equals(dispute.link.replacedAt)) {
            // What looked like a restart was a twin on the same machine, or a late datagram of the previous process.
            follow(dispute, false);
            // A second dispute finds out which it was, so that a twin cannot pass for a restart again.
            open(dispute.link, established.at, established.relay);
        }
    }

    private void onTimeout(Dispute dispute) {
        Link link = dispute.link;
        if (dispute.established.answer == null && link.isSilent) {
            link.twinAt = null;
            follow(dispute, false);
            return;
        }
        disputes.remove(link.peer);
        if (dispute.newcomer.answer != null) {
            link.twinAt = dispute.newcomer.at;
            if (dispute.established.answer != null) {
                onVerified.accept(link.peer, dispute.established.at); // Other nodes may name the twin's address.
            }
        }
    }

    /** A number that another process has used too may hide a hole, so the datagrams with it are not received. */
    private void follow(Dispute dispute, boolean isSameProcess) {
        Link link = dispute.link;
        disputes.remove(link.peer);
        link.aliasAt = isSameProcess ? dispute.established.at : null;
        link.replacedAt = null;
        link.heardAt = dispute.newcomer.at;
        if (dispute.newcomer.answer != null) {
            onVerified.accept(link.peer, link.heardAt);
        }
        long takenNumber = link.receive.number;
        dispute.held.stream()
                .filter(datagram -> isSameProcess || datagram.linkNumber == 0 || datagram.linkNumber != takenNumber)
                .forEach(datagram -> datagram.receive.run());
    }
}
