package org.gavel.node.verification.mutants;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.gavel.protocol.host.DatagramReceiver;
import org.gavel.protocol.host.simulation.Faults;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.seal.ClusterKey;
import org.gavel.protocol.seal.Phrase;

/**
 * Tests the encryption layer on its own in simulation. Members of a secured cluster send messages and restart, on a
 * network that loses, duplicates and reorders datagrams. A simulated attacker records every datagram and replays it,
 * intact or modified, at once or much later.
 */
final class EncryptionCampaign {
    private static final String CLUSTER = "hall";
    private static final ClusterKey KEY = ClusterKey.of(Phrase.parse("amber kite lemon otter wire"), CLUSTER);
    private static final int MEMBERS = 4;
    private static final int STEPS = 400;
    /** A datagram may be in flight for 5 s and its sender's proof for 1 s. Anything accepted later is a replay. */
    private static final long FRESH_MS = 6_100;
    /** The nonce in an encrypted datagram, which consists of the sender's incarnation mark and a counter. */
    private static final int NONCE_FROM = 12;

    private static final int NONCE_TO = 36;

    private final SimulatedNetwork network;
    private final SplittableRandom random;
    private final List<Member> members = new ArrayList<>();
    private final List<byte[]> recorded = new ArrayList<>();
    private final Map<ByteBuffer, byte[]> byNonce = new HashMap<>();
    private final SimulatedHost attacker;
    private final List<Long> sentAtMs = new ArrayList<>();

    private EncryptionCampaign(long seed) {
        network = new SimulatedNetwork(seed);
        network.keepTraces(0);
        random = new SplittableRandom(seed);
        for (int i = 1; i <= MEMBERS; i++) {
            members.add(new Member(network.newHost("m" + i)));
        }
        attacker = network.newHost("thief");
        network.onSend(sent -> sent.from() != attacker, this::record);
    }

    /** @return null if all invariants held; otherwise the violated invariant, the simulated time in ms and a message */
    static String[] run(long seed) {
        EncryptionCampaign campaign = new EncryptionCampaign(seed);
        try {
            campaign.play();
            return null;
        } catch (LinkStorm.Broken broken) {
            return new String[] {broken.invariant(), Long.toString((long) campaign.network.nowMs()), broken.getMessage()
            };
        } catch (RuntimeException e) {
            return new String[] {"no-exception", Long.toString((long) campaign.network.nowMs()), e.toString()};
        }
    }

    private void record(Sent sent) {
        byte[] datagram = Arrays.copyOf(sent.datagram(), sent.length());
        recorded.add(datagram);
        if (datagram.length >= NONCE_TO) {
            byte[] before = byNonce.put(ByteBuffer.wrap(datagram, NONCE_FROM, NONCE_TO - NONCE_FROM), datagram);
            if (before != null && !Arrays.equals(before, datagram)) {
                throw new LinkStorm.Broken(
                        "nonce-once", sent.from() + " encrypted two datagrams with the same key and nonce");
            }
        }
    }

    private void play() {
        network.faults(Faults.NONE
                .withLoss(random.nextInt(10))
                .withDuplicates(random.nextInt(15))
                .withReordering(random.nextInt(25)));
        for (int i = 0; i < STEPS; i++) {
            switch (random.nextInt(12)) {
                case 0 -> pick().restart();
                case 1, 2, 3, 4, 5 -> replay();
                default -> pick().sendTo(random.nextInt(3) == 0 ? null : pick());
            }
            network.run(random.nextInt(30) == 0 ? 7_000 : random.nextInt(25));
        }
        network.faults(Faults.NONE);
        network.run(FRESH_MS);
        checkAllMembersReachable();
    }

    private Member pick() {
        return members.get(random.nextInt(members.size()));
    }

    private void replay() {
        for (int n = random.nextInt(8); n > 0 && !recorded.isEmpty(); n--) {
            byte[] again = recorded.get(random.nextInt(3) == 0 ? recorded.size() - 1 : random.nextInt(recorded.size()))
                    .clone();
            if (random.nextInt(4) == 0) {
                again[random.nextInt(again.length)] ^= (byte) (1 << random.nextInt(8));
            }
            attacker.send(pick().host.address(), again, again.length);
        }
    }

    private void checkAllMembersReachable() {
        for (Member sender : members) {
            for (Member receiver : members) {
                long before = receiver.received.size();
                for (int i = 0; i < 3 && sender != receiver; i++) {
                    sender.sendTo(receiver);
                    network.run(100);
                }
                if (sender != receiver && receiver.received.size() < before + 2) {
                    throw new LinkStorm.Broken(
                            "members-are-heard", receiver.host + " does not receive from " + sender.host);
                }
            }
        }
    }

    /** A cluster member. Each message it receives is just a message number. */
    private final class Member implements DatagramReceiver {
        private SimulatedHost host;
        private final Set<Integer> received = new HashSet<>();

        Member(SimulatedHost host) {
            begin(host);
        }

        private void begin(SimulatedHost start) {
            host = start;
            received.clear();
            host.admit(Admission.to(CLUSTER, KEY, () -> {}));
            host.start(this);
        }

        void restart() {
            host.crash();
            begin(network.restart(host, true, true));
        }

        void sendTo(Member to) {
            byte[] message =
                    ByteBuffer.allocate(Integer.BYTES).putInt(sentAtMs.size()).array();
            sentAtMs.add((long) network.nowMs());
            host.execute(() -> {
                if (to == null) {
                    host.broadcast(message, message.length);
                } else {
                    host.send(to.host.address(), message, message.length);
                }
            });
        }

        @Override
        public void onDatagram(Address from, byte[] bytes, int length) {
            int message = ByteBuffer.wrap(bytes).getInt();
            if (!received.add(message)) {
                throw new LinkStorm.Broken("counts-once", host + " accepted a datagram twice");
            }
            long ageMs = (long) network.nowMs() - sentAtMs.get(message);
            if (ageMs > FRESH_MS) {
                throw new LinkStorm.Broken(
                        "no-recording-counts", host + " accepted a datagram sent " + ageMs + " ms ago");
            }
        }

        @Override
        public void onCrashHint(Address peer) {}
    }
}
