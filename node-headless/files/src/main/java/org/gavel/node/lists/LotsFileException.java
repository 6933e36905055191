package org.gavel.node.lists;

import java.util.List;
import java.util.stream.Collectors;

/** A list cannot be used. The message gives every mistake with its row, column and remedy, or asks a question. */
public final class LotsFileException extends Exception {
    private static final long serialVersionUID = 1;

    /**
     * One mistake in a list.
     *
     * @param letter the column's letter, which is empty if the mistake concerns the whole row
     * @param column the column's name, or null if the mistake concerns the whole row
     * @param what the cause and the remedy
     */
    public record Mistake(int row, String letter, String column, String what) {
        /** Returns the row, the column, the cause and the remedy. */
        public String text() {
            return "row " + row + (column == null ? ": " : ", ") + textWithoutRow();
        }

        String textWithoutRow() {
            return column == null ? what : column + ": " + what;
        }
    }

    private final transient Reading reading;
    private final transient List<Mistake> mistakes;
    private final transient List<String> askedLetters;
    private final String question;
    private final ListQuestion.Topic topic;

    public LotsFileException(String message) {
        this(message, Reading.NONE, List.of());
    }

    public LotsFileException(String message, Throwable cause) {
        this(message);
        initCause(cause);
    }

    public LotsFileException(String message, Reading reading) {
        this(message, reading, List.of());
    }

    LotsFileException(String message, Reading reading, List<Mistake> mistakes) {
        super(message + noteOnEncoding(reading));
        this.reading = reading;
        this.mistakes = List.copyOf(mistakes);
        askedLetters = List.of();
        question = "";
        topic = null;
    }

    LotsFileException(String name, List<ListQuestion> questions, Reading reading) {
        super(questions.stream()
                        .map(each -> name + " " + each.doubt() + "; " + each.advice())
                        .collect(Collectors.joining("\n"))
                + noteOnEncoding(reading));
        this.reading = reading;
        mistakes = List.of();
        askedLetters = questions.stream()
                .flatMap(each -> each.letters().stream())
                .distinct()
                .toList();
        question = questions.stream().map(each -> name + " " + each.doubt()).collect(Collectors.joining(". "));
        topic = questions.get(0).topic();
    }

    /** A wrong code page garbles headers and currency signs, so it may be the cause of any refusal. */
    private static String noteOnEncoding(Reading reading) {
        return reading.decoding().note().map(note -> "\n" + note).orElse("");
    }

    /** Returns the likeliest reading, which the user can correct, or {@link Reading#NONE} if the file has no table. */
    public Reading reading() {
        return reading;
    }

    /** Returns the mistakes in rows and cells. There are none if the file as a whole is the problem. */
    public List<Mistake> mistakes() {
        return mistakes;
    }

    /** Returns whether the user must settle something that the file leaves open. */
    public boolean isQuestion() {
        return !question.isEmpty();
    }

    /** Returns what the question is about, or null if this is not a question. */
    public ListQuestion.Topic topic() {
        return topic;
    }

    /** Returns the doubt without the advice about options, or an empty text if this is not a question. */
    public String question() {
        return question;
    }

    /** Returns the letters of the columns in doubt. There are none if the question has another topic. */
    public List<String> askedLetters() {
        return askedLetters;
    }
}
