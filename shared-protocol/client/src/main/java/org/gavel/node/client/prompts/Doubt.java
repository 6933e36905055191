package org.gavel.node.client.prompts;

/**
 * One reason to think that an {@link Entry} is a slip.
 *
 * @param sentence one or more full sentences that state the facts; they contain users' text
 */
public record Doubt(DoubtKind kind, String sentence) {
    public Doubt {
        // A sentence may begin with the label of a guest who has no name.
        sentence = sentence.replaceFirst("^paddle ", "Paddle ");
    }
}
