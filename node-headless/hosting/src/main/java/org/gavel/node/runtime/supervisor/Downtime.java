package org.gavel.node.runtime.supervisor;

import java.io.Closeable;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gavel.protocol.identity.Uid;

/** A node's last line to its supervisor, which asks it to put off the restart. */
public record Downtime(Uid uid, String name, long forMs) {
    private static final Pattern LINE = Pattern.compile("down uid=([0-9a-f]{16}) name=(\\S*) ms=(\\d{1,9})");

    /** Listens on the network for a user who restarts the node before its time. */
    public interface Listener {
        /** Calls {@code restart} on such a request, until the result is closed. */
        Closeable listen(Downtime downtime, Runnable restart) throws IOException;
    }

    static Optional<Downtime> parse(String line) {
        return Optional.of(LINE.matcher(line))
                .filter(Matcher::matches)
                .map(match -> new Downtime(
                        Uid.parseHex(match.group(1)),
                        URLDecoder.decode(match.group(2), StandardCharsets.UTF_8),
                        Long.parseLong(match.group(3))));
    }

    public String line() {
        return "down uid=" + uid + " name=" + URLEncoder.encode(name, StandardCharsets.UTF_8) + " ms=" + forMs;
    }
}
