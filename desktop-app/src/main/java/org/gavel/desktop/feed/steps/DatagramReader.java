package org.gavel.desktop.feed.steps;

import java.util.List;
import java.util.Optional;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.Transit;
import org.gavel.protocol.host.simulation.Transits;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.InjectedFault;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.MessageCodec;

/** Reads the datagrams that are in flight in a simulated cluster. */
final class DatagramReader {
    private final World world;
    private final Transits transits;
    private final MessageCodec codec = new MessageCodec();
    private final SentFragments fragments = new SentFragments();

    DatagramReader(World world) {
        this.world = world;
        transits = world.network().transits();
        world.network().onSend(sent -> true, this::onSent);
    }

    private void onSent(Sent sent) {
        try {
            fragments.add(DatagramCodec.header(sent.datagram(), sent.length()), sent.datagram(), sent.length());
        } catch (MalformedException e) {
            // A datagram without a link's header is not a fragment.
        }
    }

    DatagramView read(Transit transit) {
        byte[] bytes = transit.bytes();
        try {
            DatagramHeader header = DatagramCodec.header(bytes, bytes.length);
            boolean fragment = header.has(DatagramHeader.FRAGMENT);
            SentFragments.Part part = fragments
                    .find(header)
                    .filter(found -> fragment && !found.frame().hasRemaining())
                    .orElse(null);
            List<Envelope> messages = part != null
                    ? List.of(codec.decode(part.frame().array(), 0, part.frame().limit()))
                    : fragment ? List.of() : codec.decodeAll(bytes, bytes.length);
            return new DatagramView(
                    transit.id(),
                    endpoint(transit.from()),
                    endpoint(transit.to()),
                    header,
                    messages,
                    part == null ? 0 : part.number(),
                    fragment && part == null ? SentFragments.typeIfFirst(bytes) : null,
                    node(transit.from()).map(SimulatedNode::foundation).orElse(0L),
                    transits.isHeld(transit.id()),
                    isDoomed(transit, header));
        } catch (MalformedException e) {
            throw new IllegalStateException(transit.from() + " sent a malformed datagram", e);
        }
    }

    private Optional<SimulatedNode> node(SimulatedHost host) {
        return Optional.ofNullable(world.nodeOn(host));
    }

    private DatagramView.Endpoint endpoint(SimulatedHost host) {
        return new DatagramView.Endpoint(
                host.name().isEmpty() ? "this app" : host.name(),
                node(host).map(SimulatedNode::uid).orElse(Uid.NOBODY));
    }

    private boolean isDoomed(Transit transit, DatagramHeader header) {
        return !transit.to().isAlive()
                || transit.to().isIsolated()
                || node(transit.to()).stream()
                        .flatMap(node -> node.status().faultsAfter(0).stream())
                        .anyMatch(fault -> fault.kind() == InjectedFault.Kind.ISOLATE
                                || (fault.kind() == InjectedFault.Kind.PARTITION
                                                || fault.kind() == InjectedFault.Kind.DEAF)
                                        && fault.peers()
                                                .contains(header.sender().uid()));
    }
}
