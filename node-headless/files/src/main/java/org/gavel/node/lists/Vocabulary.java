package org.gavel.node.lists;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.gavel.protocol.text.Names;

/** Scores a header by its words. {@code columns.txt} describes the format of a vocabulary. */
final class Vocabulary {
    private static final int PHRASE_WORDS_MAX = 5;
    private static final int HEADER_CHARS_MAX = 200;
    private static final int UNKNOWN_WORD_PENALTY = 15;
    private static final int PENALTY_MAX = 30;
    private static final int COMPOUND_START_MIN = 3;
    private static final Pattern BRACKETS = Pattern.compile("\\(.*?\\)|\\[.*?]", Pattern.DOTALL);
    private static final Pattern CAMEL_CASE = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern MARKS = Pattern.compile("\\p{M}");
    private static final Pattern GAPS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /**
     * What a header says.
     *
     * @param scores the score of each possible meaning; a known column that is left out has none
     * @param known true if any word is known
     * @param whole true if no word is unknown
     * @param contact true if the column holds a person's address or telephone number
     * @param value true if the column holds what a lot is worth
     */
    record Match(Map<Meaning, Integer> scores, boolean known, boolean whole, boolean contact, boolean value) {
        int score(Meaning meaning) {
            return scores.getOrDefault(meaning, 0);
        }

        int best() {
            return scores.values().stream().max(Integer::compare).orElse(0);
        }
    }

    private record Line(int rank, String label, Map<Meaning, Integer> scores) {}

    /** The keys have no spaces, so that 'STARTBID' and 'Start bid' are the same. */
    private final Map<String, Line> phrases = new HashMap<>();

    Vocabulary(String resource) {
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(Vocabulary.class.getResourceAsStream(resource), StandardCharsets.UTF_8))) {
            List<String> lines = in.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
            for (int rank = 0; rank < lines.size(); rank++) {
                String[] parts = lines.get(rank).split(":", 2);
                Line line = new Line(rank, parts[0], scores(parts[0]));
                for (String phrase : parts[1].split(",")) {
                    phrases.putIfAbsent(String.join("", words(phrase)), line);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<Meaning, Integer> scores(String label) {
        Map<Meaning, Integer> scores = new EnumMap<>(Meaning.class);
        for (String score : label.split(", ")) {
            int space = score.lastIndexOf(' ');
            if (space > 0) {
                scores.put(
                        Meaning.valueOf(score.substring(0, space)
                                .toUpperCase(Locale.ROOT)
                                .replace(' ', '_')),
                        Integer.parseInt(score.substring(space + 1)));
            }
        }
        return scores;
    }

    /** Scores a header. A remark in brackets counts only if the rest gives no definite meaning, as in 'Bid (start)'. */
    Match match(String header) {
        if (header.length() > HEADER_CHARS_MAX) {
            return match(header.substring(0, HEADER_CHARS_MAX));
        }
        Match plain = match(words(BRACKETS.matcher(header).replaceAll(" ")));
        if (plain.known() && (plain.scores().isEmpty() || plain.best() >= Columns.DEFINITE)) {
            return plain;
        }
        Match full = match(words(header));
        return full.known() && (full.whole() || full.best() > plain.best()) ? full : plain;
    }

    private Match match(List<String> written) {
        List<String> words =
                written.stream().flatMap(word -> parts(word).stream()).toList();
        Line deciding = null;
        int unknown = 0;
        int covered = 0;
        for (int from = 0; from < words.size(); from++) {
            for (int to = Math.min(words.size(), from + PHRASE_WORDS_MAX); to > Math.max(from, covered); to--) {
                Line line = phrases.get(String.join("", words.subList(from, to)));
                if (line != null) {
                    covered = to;
                    if (!line.label().equals("filler") && (deciding == null || line.rank() < deciding.rank())) {
                        deciding = line;
                    }
                }
            }
            unknown += covered > from ? 0 : 1;
        }
        if (deciding == null) {
            return new Match(Map.of(), false, unknown == 0, false, false);
        }
        int penalty = Math.min(PENALTY_MAX, unknown * UNKNOWN_WORD_PENALTY);
        Map<Meaning, Integer> scores = new EnumMap<>(deciding.scores());
        scores.replaceAll((meaning, score) -> score - penalty);
        return new Match(
                scores,
                true,
                unknown == 0,
                deciding.label().equals("contact"),
                deciding.label().equals("value"));
    }

    /** Splits a compound of two known words, such as 'Spendername'. */
    private List<String> parts(String word) {
        for (int at = COMPOUND_START_MIN; at < word.length() - 1 && !phrases.containsKey(word); at++) {
            if (phrases.containsKey(word.substring(0, at)) && phrases.containsKey(word.substring(at))) {
                return List.of(word.substring(0, at), word.substring(at));
            }
        }
        return List.of(word);
    }

    /** Splits a text into lower-case words without accents. */
    static List<String> words(String text) {
        String spaced = CAMEL_CASE
                .matcher(text.replace("#", " no ").replace("\u00ba", " "))
                .replaceAll(" ");
        String plain = MARKS.matcher(Names.key(spaced)).replaceAll("");
        List<String> words = new ArrayList<>(Arrays.asList(GAPS.split(plain)));
        words.removeIf(String::isEmpty);
        return words;
    }
}
