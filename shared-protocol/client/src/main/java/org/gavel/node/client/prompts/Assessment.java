package org.gavel.node.client.prompts;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The doubts about an {@link Entry}, and the question that follows them.
 *
 * @param question a question to answer with yes or no
 * @param action a label for the button that answers yes
 */
public record Assessment(List<Doubt> doubts, String question, String action) {
    /** The assessment of an entry that can be sent at once. */
    public static final Assessment CLEAR = new Assessment(List.of(), "", "");

    public Assessment {
        doubts = List.copyOf(doubts);
    }

    /** Returns true if the entry may be sent only after somebody has confirmed it. */
    public boolean isDoubtful() {
        return !doubts.isEmpty();
    }

    /** Returns this assessment with one more doubt before its own. */
    public Assessment after(Doubt first) {
        return new Assessment(Stream.concat(Stream.of(first), doubts.stream()).toList(), question, action);
    }

    /** Returns the sentences of all doubts. */
    public String reasons() {
        return doubts.stream().map(Doubt::sentence).distinct().collect(Collectors.joining(" "));
    }

    /** Returns the doubts and the question. */
    public String text() {
        return reasons() + " " + question;
    }
}
