package org.gavel.node.client.prompts;

import java.util.Optional;
import org.gavel.protocol.money.AmountNotation;

/**
 * The text of a list of lots or guests.
 *
 * @param guess says, in a clause, as what a list was read that is not Unicode; it is empty if the encoding is certain
 */
public record ListText(Optional<String> guess) implements Entry {
    /** Stands for text that was typed, or whose encoding is known. */
    public static final ListText CERTAIN = new ListText(Optional.empty());

    @Override
    public Assessment assess(AmountNotation notation) {
        return new Assessment(
                guess
                        .map(clause -> Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".")
                        .map(sentence -> new Doubt(DoubtKind.GUESSED_ENCODING, sentence))
                        .stream()
                        .toList(),
                "Are these words spelt correctly?",
                "Use the list");
    }
}
