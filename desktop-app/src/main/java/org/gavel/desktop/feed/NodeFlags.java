package org.gavel.desktop.feed;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.tools.processes.JvmFlags;

/** The JVM options of the nodes that the app starts. The app's launcher adds to them through a system property. */
public final class NodeFlags {
    private static final String PROPERTY = "gavel.nodeFlags";
    private static final String SEPARATOR = "&";

    private NodeFlags() {}

    /** Returns the option for the app's JVM that adds these options to those of its nodes. */
    public static String adding(List<String> flags) {
        return flags.stream()
                .map(flag -> URLEncoder.encode(flag, StandardCharsets.UTF_8))
                .collect(Collectors.joining(SEPARATOR, "-D" + PROPERTY + "=", ""));
    }

    static List<String> all() {
        Stream<String> added = Stream.of(System.getProperty(PROPERTY, "").split(SEPARATOR))
                .filter(flag -> !flag.isEmpty())
                .map(flag -> URLDecoder.decode(flag, StandardCharsets.UTF_8));
        return Stream.concat(JvmFlags.SMALL_FOOTPRINT.stream(), added).toList();
    }
}
