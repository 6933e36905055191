package org.gavel.node.lists;

import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.gavel.node.client.prompts.ListText;
import org.gavel.node.files.SavedText;

/**
 * Says how the bytes of a list became text.
 *
 * @param encoding the encoding in which the list was read, or null for a workbook
 * @param note shows the words that a wrong code page would garble; it is empty for Unicode, which is never in doubt
 * @param guessed true unless the user has named the encoding
 */
public record Decoding(Charset encoding, Optional<String> note, boolean guessed) {
    static final Decoding NONE = new Decoding(null, Optional.empty(), false);

    private static final int WORDS_SHOWN_MAX = 12;
    private static final Pattern WORD = Pattern.compile("[^\\s\\p{Cc};,|\"]{1,30}");

    /** Returns the list's text as an entry, which is doubtful if a guess may have garbled its words. */
    public ListText entry() {
        return new ListText(note.filter(any -> guessed));
    }

    /** Returns a report without the note that {@link #entry} states as a doubt. */
    public List<String> besideDoubt(List<String> report) {
        return report.stream()
                .filter(line -> !entry().guess().equals(Optional.of(line)))
                .toList();
    }

    static Decoding of(String text, Charset encoding, boolean guessed, Advice advice) {
        if (SavedText.isUnicode(encoding)) {
            return new Decoding(encoding, Optional.empty(), guessed);
        }
        List<String> words = WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> word.chars().anyMatch(c -> c > Byte.MAX_VALUE))
                .distinct()
                .limit(WORDS_SHOWN_MAX)
                .toList();
        return new Decoding(
                encoding,
                words.isEmpty()
                        ? Optional.empty()
                        : Optional.of("the list is not Unicode, and was read as " + encoding.name() + ": "
                                + String.join(", ", words) + "; if these words look wrong, "
                                + advice.chooseEncoding()),
                guessed);
    }
}
