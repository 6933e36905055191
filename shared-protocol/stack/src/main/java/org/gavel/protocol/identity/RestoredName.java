package org.gavel.protocol.identity;

import java.util.regex.Pattern;

/**
 * Names the cluster of an event that was restored from a backup, such as {@code fair-ab2c.restored-x7k9}. The new name
 * keeps it apart from the original, and its first part tells which events descend from the same one.
 */
public final class RestoredName {
    private static final String MARK = ".restored-";
    private static final Pattern ENDING = Pattern.compile(Pattern.quote(MARK) + "[a-z0-9]{4}$");

    private RestoredName() {}

    /**
     * Returns the name for a restored backup of this cluster.
     *
     * @param suffix four random lower-case letters or digits
     */
    public static String of(String cluster, String suffix) {
        return original(cluster) + MARK + suffix;
    }

    /** Returns the name of the event that was created first, which is the given one unless it was restored. */
    public static String original(String cluster) {
        return ENDING.matcher(cluster).replaceFirst("");
    }

    /** Returns what tells a restored event from the others, or an empty string if the event was not restored. */
    public static String suffix(String cluster) {
        String original = original(cluster);
        return original.equals(cluster) ? "" : cluster.substring(original.length() + MARK.length());
    }
}
