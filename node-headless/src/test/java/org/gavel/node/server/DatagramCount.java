package org.gavel.node.server;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.gavel.protocol.host.simulation.Sent;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.wire.DatagramHeader;
import org.gavel.protocol.wire.WireType;
import org.gavel.protocol.wire.WireTypes;

/** Counts datagrams by the type of their first message. A broadcast is one datagram. */
public final class DatagramCount {
    private static final int FLAGS_AT = 3;
    private static final int FRAGMENT_OFFSET_AT = DatagramHeader.BYTES + 2 * Integer.BYTES;
    private static final int FRAGMENT_TYPE_AT = FRAGMENT_OFFSET_AT + Integer.BYTES;
    private static final int TYPE_AT = DatagramHeader.BYTES + Short.BYTES;

    private final Map<String, Long> byType = new HashMap<>();
    /** Only the first fragment names its type, so the others count under the sender's last one. */
    private final Map<SimulatedHost, String> lastFragmented = new HashMap<>();

    /** Adds a datagram with this weight, which is negative for the traffic of an idle ring. */
    void add(Sent datagram, long weight) {
        byType.merge(typeOf(datagram), weight, Long::sum);
    }

    long total() {
        return byType.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the types that cost each of this many members at least one datagram. */
    Map<String, Long> each(int members) {
        Map<String, Long> each = new TreeMap<>();
        byType.forEach((type, count) -> each.put(type, count / members));
        each.values().removeIf(count -> count == 0);
        return each;
    }

    /** Returns true if this is no fragment, and its first message has this type. */
    public static boolean beginsWith(Sent sent, WireType type) {
        return sent.length() > TYPE_AT
                && (sent.datagram()[FLAGS_AT] & DatagramHeader.FRAGMENT) == 0
                && WireTypes.ofCode(sent.datagram()[TYPE_AT]) == type;
    }

    private String typeOf(Sent sent) {
        ByteBuffer datagram = ByteBuffer.wrap(sent.datagram());
        if (sent.length() <= TYPE_AT) {
            return "link acknowledgements";
        }
        if ((datagram.get(FLAGS_AT) & DatagramHeader.FRAGMENT) == 0) {
            return nameOf(datagram.get(TYPE_AT));
        }
        if (datagram.getInt(FRAGMENT_OFFSET_AT) == 0) {
            lastFragmented.put(sent.from(), "fragments of " + nameOf(datagram.get(FRAGMENT_TYPE_AT)));
        }
        return lastFragmented.getOrDefault(sent.from(), "fragments");
    }

    private static String nameOf(byte code) {
        WireType type = WireTypes.ofCode(code);
        return type == null ? "others" : type.toString();
    }
}
