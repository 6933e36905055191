package org.gavel.protocol.link;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.host.BoundedCollections;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;

/**
 * Authenticates commands that only a cluster's operator may issue. A node that receives one challenges the sender to
 * sign it together with a random nonce, so that it cannot be forged or replayed. The node then broadcasts the signed
 * command, and the protocols receive it as if there had been no challenge.
 */
final class OperatorAuthenticator {
    private static final byte[] PURPOSE = "gavel operator's word ".getBytes(StandardCharsets.UTF_8);
    /** The number of recently sent commands that are kept in case a node asks for a signature. */
    private static final int SENT_MAX = 256;
    /** The maximum number of outstanding challenges. */
    private static final int CHALLENGES_MAX = 64;

    private record SentCommand(byte[] frame, Message command) {}

    private final LinkLayer layer;
    private final Host host;
    private final PeerId self;
    private final MessageCodec codec;
    private final LinkListener listener;
    private final List<SentCommand> said = new ArrayList<>();
    private final Map<Long, PeerId> challenges = BoundedCollections.map(CHALLENGES_MAX);

    OperatorAuthenticator(LinkLayer layer, Host host, PeerId self, MessageCodec codec, LinkListener listener) {
        this.layer = layer;
        this.host = host;
        this.self = self;
        this.codec = codec;
        this.listener = listener;
    }

    // ---------------------------------------------------------------- sender

    void said(Message command, byte[] frame) {
        if (said.stream().noneMatch(one -> Arrays.equals(one.frame, frame))) {
            if (said.size() >= SENT_MAX) {
                said.remove(0);
            }
            said.add(new SentCommand(frame, command));
        }
    }

    /**
     * Handles a node's challenge or refusal. It signs only commands that this endpoint sent. If it cannot sign, the
     * caller that waits for the reply receives the reason.
     */
    void onChallenge(PeerId node, Address at, Message.WordWanted challenge) {
        Message command = said.stream()
                .filter(one -> Arrays.equals(one.frame, challenge.bytes()))
                .map(SentCommand::command)
                .findFirst()
                .orElse(null);
        if (command == null) {
            return;
        }
        byte[] signature =
                challenge.nonce() == 0 ? null : host.operators().sign(text(challenge.nonce(), node, challenge.bytes()));
        if (signature != null) {
            layer.send(
                    at(node, at),
                    Links.LINK_GROUP,
                    new Message.Word(challenge.nonce(), signature.length, join(signature, challenge.bytes())));
        } else {
            layer.tell(node, at, command.refusal(challenge.sentence()));
        }
    }

    // ---------------------------------------------------------------- receiver

    /**
     * Challenges the sender if the message needs an operator's signature. Returns true if the message must not be
     * executed yet.
     */
    boolean challengeIfNeeded(PeerId sender, Address from, Message message, byte[] bytes, int offset, int length) {
        if (!message.needsSignature() || !host.operators().exist()) {
            return false;
        }
        long nonce = host.random() | 1;
        challenges.put(nonce, sender);
        sendChallenge(sender, from, nonce, Arrays.copyOfRange(bytes, offset, offset + length));
        return true;
    }

    private void sendChallenge(PeerId sender, Address from, long nonce, byte[] frame) {
        layer.send(
                at(sender, from),
                Links.LINK_GROUP,
                new Message.WordWanted(nonce, host.operators().refusal(), frame));
    }

    /**
     * Verifies a signed command.
     *
     * @return the command's frame if an operator signed it for this node and an outstanding nonce, otherwise null
     */
    byte[] verify(PeerId sender, Address from, Message.Word command) {
        int length = command.signatureBytes();
        if (length < 0 || length > command.bytes().length) {
            return null;
        }
        byte[] frame = Arrays.copyOfRange(command.bytes(), length, command.bytes().length);
        boolean isChallenged = sender.equals(challenges.remove(command.nonce()));
        String operator = host.operators()
                .signer(
                        text(command.nonce(), isChallenged ? self : sender, frame),
                        Arrays.copyOf(command.bytes(), length));
        if (operator == null) {
            if (isChallenged) {
                sendChallenge(sender, from, 0, frame);
            }
            return null;
        }
        notifyListener(operator, frame);
        if (isChallenged) {
            // Every node records who issued it, because this node may soon exit. If the command ends an isolation, the
            // broadcast can leave only after it has been executed.
            host.atEndOfPass(() -> layer.broadcast(Links.LINK_GROUP, command));
        }
        return isChallenged ? frame : null;
    }

    private void notifyListener(String operator, byte[] frame) {
        try {
            Message command = codec.decode(frame, 0, frame.length).message();
            if (command.needsSignature()) {
                listener.onOperatorsWord(operator, command);
            }
        } catch (MalformedException e) {
            return; // The signed frame is malformed, so its target node drops it too.
        }
    }

    // ---------------------------------------------------------------- shared

    private static NodeRef at(PeerId peer, Address address) {
        return new NodeRef(peer.uid(), peer.incarnation(), address, "", ProcessIdentity.UNKNOWN);
    }

    private static byte[] text(long nonce, PeerId node, byte[] frame) {
        return ByteBuffer.allocate(PURPOSE.length + 24 + frame.length)
                .put(PURPOSE)
                .putLong(nonce)
                .putLong(node.uid().value())
                .putLong(node.incarnation())
                .put(frame)
                .array();
    }

    private static byte[] join(byte[] signature, byte[] frame) {
        return ByteBuffer.allocate(signature.length + frame.length)
                .put(signature)
                .put(frame)
                .array();
    }
}
