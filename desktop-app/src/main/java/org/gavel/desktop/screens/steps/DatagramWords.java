package org.gavel.desktop.screens.steps;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.desktop.feed.NodeReport;
import org.gavel.desktop.feed.steps.DatagramView;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.protocol.auction.AuctionCommand;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.monitor.NodeStatus;
import org.gavel.protocol.multicast.OrderedReceiver;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.Envelope;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;
import org.gavel.protocol.wire.Message;
import org.gavel.protocol.wire.Worded;

/** Puts datagrams into words. A message's fields are the components of its record. */
record DatagramWords(PausedInstant instant, Function<String, MoneyFormat> moneyOfAuction) {
    private static final int VALUE_CHARS_MAX = 120;
    /** A larger number is a checksum or a random ID. */
    private static final long COUNT_MAX = 1L << 48;

    private static final Map<String, String> LABELS = Map.of(
            "prevIndex",
            "After entry",
            "prevChecksum",
            "Its checksum",
            "commitIndex",
            "Committed up to",
            "inm",
            "Manager",
            "inmEpoch",
            "Manager's epoch",
            "active",
            "Auctioneer",
            "logId",
            "Log ID",
            "timeMs",
            "Time in ms");

    /** These components only tell logs, links and requests apart. */
    private static final Set<String> TECHNICAL = Set.of("logId", "nonce", "checksum", "prevChecksum", "knownLink");

    /** @param isTechnical whether it is shown only on request */
    record Field(String label, String value, boolean isTechnical) {
        static Field of(String label, String value) {
            return new Field(label, value, false);
        }
    }

    /** Returns a short name, such as "Append 6" or "Token e93a". */
    static String name(DatagramView datagram) {
        return messageName(datagram) + (datagram.part() == 0 ? "" : " (part " + datagram.part() + ")");
    }

    /** Returns the name that all parts of one message share. */
    static String messageName(DatagramView datagram) {
        if (datagram.part() == 0 && datagram.header().has(DatagramHeader.FRAGMENT)) {
            return datagram.fragmentOf() == null
                    ? "Fragment"
                    : datagram.fragmentOf().record().getSimpleName() + " (fragment)";
        }
        return datagram.main().map(envelope -> name(envelope.message())).orElse("Ack");
    }

    private static String name(Message message) {
        String type = message.getClass().getSimpleName();
        if (message instanceof Message.Append append) {
            return type
                    + (append.count() == 0
                            ? " (commit " + append.commitIndex() + ")"
                            : range(append.prevIndex() + 1, append.count()));
        } else if (message instanceof Message.Delivered delivered && delivered.count() > 0) {
            return type + range(delivered.firstIndex(), delivered.count());
        } else if (message instanceof Message.Held held) {
            return type + " " + held.index();
        } else if (message instanceof Message.Token token) {
            return type + " " + token.candidate().shortForm();
        }
        return message instanceof Message.Elected elected
                ? type + " " + elected.leader().shortForm()
                : type;
    }

    private static String range(long first, int count) {
        return " " + first + (count == 1 ? "" : "–" + (first + count - 1));
    }

    static String route(DatagramView datagram) {
        return datagram.from().name() + " to " + datagram.to().name();
    }

    static String purpose(DatagramView datagram) {
        return datagram.main()
                .map(envelope -> MessagePurposes.of(envelope.message()))
                .orElse(
                        datagram.header().has(DatagramHeader.FRAGMENT)
                                ? "This is a part of a message that is too long for one datagram."
                                : "The link confirms what has arrived, or asks for that confirmation.");
    }

    /** Returns the fields of all messages in the datagram, beginning with the main one. */
    List<Field> fields(DatagramView datagram) {
        List<Field> fields = new ArrayList<>();
        Envelope main = datagram.main().orElse(null);
        for (Envelope envelope : datagram.messages()) {
            List<Field> own = fields(new Envelope(datagram.groupOf(envelope), envelope.message()));
            if (envelope == main) {
                fields.addAll(0, own);
            } else {
                fields.add(Field.of("Also carries", name(envelope.message())));
                fields.addAll(own);
            }
        }
        if (datagram.header().isData()) {
            fields.add(new Field(
                    "Number on its link", Long.toString(datagram.header().sequence()), true));
        } else if (main == null) {
            fields.add(Field.of("Arrived up to", Long.toString(datagram.header().acked())));
        }
        if (datagram.header().logicalTime() > 0) {
            fields.add(Field.of("Logical time", Long.toString(datagram.header().logicalTime())));
        }
        return fields;
    }

    private List<Field> fields(Envelope envelope) {
        List<Field> fields = new ArrayList<>(contents(envelope));
        boolean decoded = !fields.isEmpty();
        if (envelope.group() != Links.NODE_GROUP && envelope.group() != Links.LINK_GROUP) {
            fields.add(Field.of("Group", group(envelope.group())));
        }
        for (RecordComponent component : envelope.message().getClass().getRecordComponents()) {
            if (!decoded || component.getType() != byte[].class) {
                String value = PlainText.line(text(read(component, envelope.message())));
                fields.add(new Field(
                        label(component.getName()),
                        value.length() > VALUE_CHARS_MAX ? value.length() + " characters" : value,
                        TECHNICAL.contains(component.getName())));
            }
        }
        return fields;
    }

    private String group(long group) {
        return group == Links.RING_GROUP
                ? "ring"
                : instant.statuses().stream()
                        .flatMap(status -> status.perAuction().stream())
                        .filter(status -> NodeReport.auctionGroup(status) == group)
                        .map(NodeStatus::auctionId)
                        .findFirst()
                        .orElse("an auction");
    }

    private static String label(String component) {
        String words = component.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
        return LABELS.getOrDefault(component, Character.toUpperCase(words.charAt(0)) + words.substring(1));
    }

    private static Object read(RecordComponent component, Object owner) {
        try {
            return component.getAccessor().invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }

    private String text(Object value) {
        if (value instanceof Uid uid) {
            return uid.isNobody() ? "nobody" : instant.names().getOrDefault(uid, uid.shortForm());
        } else if (value instanceof NodeRef node) {
            return node.name();
        } else if (value instanceof Acceptor acceptor) {
            return text(acceptor.node());
        } else if (value instanceof PeerId peer) {
            return text(peer.uid());
        } else if (value instanceof byte[] bytes) {
            return Integer.toString(bytes.length);
        } else if (value instanceof List<?> list) {
            return join(list.stream());
        } else if (value instanceof Long number && Math.abs(number) > COUNT_MAX) {
            return Long.toHexString(number);
        } else if (value instanceof Message.Trail) {
            return "notes for the election's report";
        } else if (value instanceof Worded worded) {
            return worded.word();
        } else if (value instanceof Record && !(value instanceof ViewId) && !(value instanceof Address)) {
            return join(Stream.of(value.getClass().getRecordComponents()).map(part -> read(part, value)));
        }
        return value == null ? "none" : value.toString();
    }

    private String join(Stream<?> values) {
        return values.map(this::text).collect(Collectors.joining(", "));
    }

    // ---------------------------------------------------------------- commands and log entries

    private List<Field> contents(Envelope envelope) {
        if (envelope.message() instanceof Message.Submit submit) {
            return List.of(Field.of("Command", command(envelope.group(), submit.client(), submit.bytes())));
        }
        try {
            return entries(envelope.message()).stream()
                    .map(entry -> Field.of(
                            "Entry " + entry.index(),
                            switch (entry.kind()) {
                                case EMPTY -> "A no-op of epoch " + entry.epoch();
                                case CONFIG -> "The voters change";
                                case COMMAND -> command(envelope.group(), entry.client(), entry.body());
                            }))
                    .toList();
        } catch (MalformedException e) {
            return List.of(); // The number of bytes is shown instead.
        }
    }

    private static List<LogEntry> entries(Message message) throws MalformedException {
        List<LogEntry> entries = new ArrayList<>();
        if (message instanceof Message.Append || message instanceof Message.Fetched) {
            byte[] bytes = ((Message.Carrier) message).bytes();
            int at = 0;
            while (at < bytes.length) {
                LogEntry entry = LogEntry.read(bytes, at, bytes.length);
                entries.add(entry);
                at += entry.bytes().length;
            }
        } else if (message instanceof Message.Delivered delivered) {
            OrderedReceiver reader = new OrderedReceiver(new OrderedReceiver.Sink() {
                @Override
                public void onEntry(LogEntry entry, byte[] outcome) {
                    entries.add(entry);
                }

                @Override
                public void needFrom(long index) {
                    // The reader starts at the message's first entry, so it sees no gap.
                }
            });
            reader.start(delivered.firstIndex());
            reader.onDelivered(delivered);
        }
        return entries;
    }

    private String command(long group, Uid client, byte[] body) {
        if (group == Links.RING_GROUP) {
            return "A change of the ring";
        }
        try {
            AuctionCommand command = AuctionCommand.parse(body);
            return switch (command.kind()) {
                case BID ->
                    text(client) + " bids " + moneyOfAuction.apply(group(group)).format(command.amountCents());
                case JOIN -> text(client) + " joins";
                default -> command.kind().word();
            };
        } catch (MalformedException e) {
            return body.length + " bytes"; // Bidders receive secret commands without their bodies.
        }
    }
}
