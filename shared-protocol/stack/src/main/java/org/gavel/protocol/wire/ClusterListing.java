package org.gavel.protocol.wire;

import java.util.Optional;
import org.gavel.protocol.text.Names;
import org.gavel.protocol.text.Plurals;

/**
 * What a cluster tells anybody who asks, even without its name or passphrase.
 *
 * @param nodes the members that the answering node can reach
 * @param machines the machines on which those run
 * @param compatible whether its nodes speak this version's protocol
 * @param title the title of a hosted event, or null for any other cluster
 */
public record ClusterListing(String name, int nodes, int machines, boolean secured, boolean compatible, String title) {
    public boolean isEvent() {
        return title != null;
    }

    /** Returns a text as a listing's title, or nothing if it is empty or cannot be one. */
    public static Optional<String> asTitle(String text) {
        try {
            return Optional.of(Names.parse(text, SurveyCodec.TITLE_CHARS_MAX));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Describes the size, as in "6 nodes on 3 machines". */
    public String size() {
        return Plurals.count(nodes, "node") + (machines > 1 ? " on " + Plurals.count(machines, "machine") : "");
    }
}
