package org.gavel.desktop.model.story;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.gavel.desktop.model.election.Transfer;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.MessageCodec;
import org.gavel.protocol.wire.SurveyCodec;

/** Records every message that leaves a host of a simulation, whether or not the network then loses it. */
final class SentMessages {
    /** The protocol's messages that each drawn one stands for. */
    private static final Map<Transfer.Kind, List<Class<?>>> TYPES = Map.ofEntries(
            Map.entry(Transfer.Kind.HELLO, List.of(Message.Hello.class)),
            Map.entry(Transfer.Kind.HELLO_REPLY, List.of(Message.HelloReply.class)),
            Map.entry(Transfer.Kind.JOIN_REQUEST, List.of(Message.JoinRequest.class)),
            Map.entry(Transfer.Kind.LOG, List.of(Message.Append.class, Message.SnapshotPiece.class)),
            Map.entry(Transfer.Kind.STORED, List.of(Message.Held.class)),
            Map.entry(Transfer.Kind.VIEW, List.of(Message.Append.class)),
            Map.entry(Transfer.Kind.START_REQUEST, List.of(AuctionMessage.Request.class)),
            Map.entry(Transfer.Kind.ASSIGNMENT, List.of(AuctionMessage.Assign.class)),
            Map.entry(Transfer.Kind.START_REPLY, List.of(AuctionMessage.Reply.class)),
            Map.entry(Transfer.Kind.COMMAND, List.of(Message.Submit.class)),
            Map.entry(Transfer.Kind.ENTRY, List.of(Message.Append.class)),
            Map.entry(Transfer.Kind.DELIVERY, List.of(Message.Delivered.class)),
            Map.entry(Transfer.Kind.ACKNOWLEDGEMENT, List.of(DatagramHeader.class)),
            Map.entry(Transfer.Kind.FOLLOWER_REQUEST, List.of(AuctionMessage.NeedMember.class)),
            Map.entry(Transfer.Kind.LOOKUP, List.of(AuctionMessage.Lookup.class)),
            Map.entry(Transfer.Kind.LOOKUP_REPLY, List.of(AuctionMessage.LookupReply.class)),
            Map.entry(Transfer.Kind.ATTACH, List.of(AuctionMessage.Attach.class)),
            Map.entry(Transfer.Kind.STATE, List.of(AuctionMessage.Attached.class)),
            Map.entry(Transfer.Kind.RESULT, List.of(AuctionMessage.Finished.class)));

    /** These may be too long for one datagram, and a fragment does not say what it is part of. */
    private static final Set<Transfer.Kind> LONG = EnumSet.of(
            Transfer.Kind.LOG,
            Transfer.Kind.VIEW,
            Transfer.Kind.STATE,
            Transfer.Kind.RESULT,
            Transfer.Kind.ASSIGNMENT,
            Transfer.Kind.LOOKUP_REPLY,
            Transfer.Kind.DELIVERY);

    /** @param content a message, the header of an acknowledgement, or null for a fragment */
    private record Item(long atMs, Uid from, Address to, long group, Object content) {}

    private final MessageCodec codec = new MessageCodec();
    private final List<Item> items = new ArrayList<>();
    private final Map<Address, Uid> owners = new HashMap<>();

    SentMessages(World world, LongSupplier clockMs) {
        world.network().dropWhen(sent -> {
            if (!SurveyCodec.isSurvey(sent.datagram(), sent.length())) {
                read(sent, clockMs.getAsLong());
            }
            return false;
        });
    }

    private void read(Sent sent, long atMs) {
        try {
            DatagramHeader header = DatagramCodec.header(sent.datagram(), sent.length());
            Uid from = header.sender().uid();
            owners.put(sent.from().address(), from);
            if (header.has(DatagramHeader.ACK)) {
                items.add(new Item(atMs, from, sent.to(), 0, header));
            }
            if (header.has(DatagramHeader.FRAGMENT)) {
                items.add(new Item(atMs, from, sent.to(), 0, null));
            } else {
                codec.decodeAll(sent.datagram(), sent.length())
                        .forEach(one -> items.add(new Item(atMs, from, sent.to(), one.group(), one.message())));
            }
        } catch (MalformedException e) {
            throw new AssertionError(sent.from() + " has sent a malformed datagram", e);
        }
    }

    /** Returns whether the drawn message was sent within this time. */
    boolean has(Transfer transfer, long fromMs, long toMs) {
        return items.stream()
                .filter(item -> item.atMs >= fromMs && item.atMs <= toMs && item.from.equals(transfer.from()))
                .filter(item -> transfer.to().equals(owners.getOrDefault(item.to, Uid.NOBODY)))
                .anyMatch(item -> item.content == null
                        ? LONG.contains(transfer.kind())
                        : TYPES.get(transfer.kind()).contains(item.content.getClass()));
    }

    /** Returns how often an auctioneer has sent an entry to each client in this time, in a datagram of its own. */
    Map<Uid, Long> deliveries(Uid auctioneer, long index, long fromMs, long toMs) {
        return items.stream()
                .filter(item -> item.atMs >= fromMs && item.atMs <= toMs && item.from.equals(auctioneer))
                .filter(item -> item.content instanceof Message.Delivered batch
                        && batch.firstIndex() <= index
                        && index < batch.firstIndex() + batch.count())
                .collect(Collectors.groupingBy(item -> owners.get(item.to), Collectors.counting()));
    }
}
