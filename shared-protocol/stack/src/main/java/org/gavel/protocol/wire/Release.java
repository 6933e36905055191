package org.gavel.protocol.wire;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the version of this program, and of a peer that refuses it. */
public final class Release {
    /** Refusals without a version come from builds that all had this one. */
    private static final String FIRST = "0.1.0";

    private static final Pattern IN_REFUSAL = Pattern.compile("runs Gavel ([\\w .()-]{1,60}), protocol ");

    private Release() {}

    /** Returns the version and, if the build knew it, the commit, as in {@code 0.2.0 (3f9a01c2)}. */
    public static String name() {
        String version = Release.class.getPackage().getImplementationVersion();
        return version == null ? "(not from a jar)" : version.strip();
    }

    /** Returns the version without the commit. */
    public static String number() {
        return name().replaceFirst(" \\(.*", "");
    }

    /** Returns the text that refuses a peer with another protocol. Earlier clients show it as it is. */
    public static String refusal(int peerProtocol) {
        return "this cluster runs " + describe(name(), DatagramCodec.VERSION) + ", but you use protocol " + peerProtocol
                + "; use the same version of Gavel everywhere";
    }

    /** Names both versions, given a peer's refusal and the protocol in its header. */
    public static String mismatch(String refusal, int peerProtocol) {
        Matcher named = IN_REFUSAL.matcher(refusal);
        return describe(named.find() ? named.group(1) : FIRST, peerProtocol) + ", but this program is "
                + describe(name(), DatagramCodec.VERSION);
    }

    private static String describe(String name, int protocol) {
        return "Gavel " + name + ", protocol " + protocol;
    }
}
