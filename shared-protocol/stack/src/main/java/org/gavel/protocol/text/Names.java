package org.gavel.protocol.text;

import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Normalises the names of people, nodes and clusters.
 *
 * <p>{@link #parse} returns the name to show. It is composed (NFC) and trimmed, and each run of spaces becomes one
 * space. Invisible and bidirectional characters are removed unless the spelling needs them, because they come with
 * pasted text and users cannot find them. Control characters are rejected, because the remains of an escape sequence
 * are not a name.
 *
 * <p>{@link #key} decides whether two names, sellers or categories are the same. {@code Anna}, {@code anna} and
 * {@code ANNA} have one key, and so do all encodings of {@code José}. The same holds for {@code Groß} and
 * {@code GROSS}, {@code Işıl} and {@code IŞIL}, {@code İpek} and {@code ipek}, and {@code Γιώργος} and {@code ΓΙΩΡΓΟΣ}.
 * The forms of apostrophes, quotation marks, dashes and digits make no difference, but accents do. The page's
 * {@code names.js} has the same rule.
 */
public final class Names {
    /** The maximum length of the name of a person or a node, in chars. */
    public static final int CHARS_MAX = 40;

    private static final int DOT_ABOVE = 0x307;
    private static final int DOTLESS_I = 0x131;
    private static final int IOTA_BELOW = 0x345;

    private static final Pattern PLAIN = Pattern.compile("[ -_a-~]*");
    private static final Pattern APOSTROPHES = Pattern.compile("[`\u02b9\u02bb\u02bc\u2018-\u201b\u2032\u2039\u203a]");
    private static final Pattern QUOTES = Pattern.compile("[\u00ab\u00bb\u201c-\u201f]");
    private static final Pattern DASHES = Pattern.compile("[\u2010-\u2015\u2212]");

    private Names() {}

    /** Reads the name of a person or a node. */
    public static String parse(String typed) {
        return parse(typed, CHARS_MAX);
    }

    /**
     * Reads a name of at most {@code charsMax} chars.
     *
     * @return the name to show; parsing it again does not change it
     * @throws IllegalArgumentException with a message that names the mistake and what to type
     */
    public static String parse(String typed, int charsMax) {
        StringBuilder name = new StringBuilder();
        int[] letters =
                Normalizer.normalize(typed, Normalizer.Form.NFC).codePoints().toArray();
        boolean gap = false;
        for (int i = 0; i < letters.length; i++) {
            int c = letters[i];
            if (UnicodeCharacters.isUnprintable(c)) {
                throw new IllegalArgumentException(
                        "the name contains a character that cannot be shown; type it again in plain letters");
            }
            if (UnicodeCharacters.isSpace(c)) {
                gap = !name.isEmpty();
            } else if (name.isEmpty() && UnicodeCharacters.isMark(c)) {
                continue; // A leading mark would combine with the text before the name.
            } else if (!UnicodeCharacters.isInvisible(c)
                    || !gap
                            && !name.isEmpty()
                            && UnicodeCharacters.isSpelling(
                                    name.codePointBefore(name.length()),
                                    c,
                                    i + 1 < letters.length ? letters[i + 1] : ' ')) {
                name.append(gap ? " " : "").appendCodePoint(c);
                gap = false;
            }
        }
        if (name.isEmpty()) {
            throw new IllegalArgumentException("the name is empty; give it 1 to " + charsMax + " visible characters");
        }
        // Characters on both sides of a removed invisible character may compose.
        String composed = Normalizer.normalize(name, Normalizer.Form.NFC);
        if (composed.length() > charsMax) {
            throw new IllegalArgumentException("a name has at most " + charsMax + " characters, this one has "
                    + composed.length() + "; choose a shorter one");
        }
        return composed;
    }

    /**
     * Returns a key that is equal for all spellings of one name. It accepts any text, and is only for comparing, never
     * for display. Replicated rules use it, so a change would alter what stored logs mean.
     */
    public static String key(String name) {
        // Many commands come here, and most names need no table of Unicode.
        if (PLAIN.matcher(name).matches() && !name.contains("  ")) {
            return name.strip().toLowerCase(Locale.ROOT);
        }
        // An acute accent that is typed as an apostrophe has decomposed into a space and a mark.
        String key =
                APOSTROPHES.matcher(storedKey(name).replace(" \u0301", "'")).replaceAll("'");
        return Digits.toAscii(
                DASHES.matcher(QUOTES.matcher(key).replaceAll("\"")).replaceAll("-"));
    }

    /**
     * Returns the key under which a name owns something: an account, a signing key, a folder or a cluster. Unlike
     * {@link #key}, it tells the forms of punctuation and digits apart. It must never change, because stored data would
     * get other owners.
     */
    public static String storedKey(String name) {
        StringBuilder bare = new StringBuilder();
        int letter = ' ';
        for (int c :
                Normalizer.normalize(name, Normalizer.Form.NFKD).codePoints().toArray()) {
            boolean mark = UnicodeCharacters.isMark(c);
            if (UnicodeCharacters.isSpace(c)) {
                bare.append(letter == ' ' ? "" : " ");
                letter = ' ';
            } else if (!UnicodeCharacters.isInvisible(c)
                    && !(mark && (bare.isEmpty() || isWrittenInOneCaseOnly(letter, c)))) {
                bare.appendCodePoint(c);
                letter = mark ? letter : c;
            }
        }
        // The first lower-casing lets the capital sharp s become SS. The last one makes a plain lower-case name its own
        // key.
        String capitals = bare.toString().strip().toLowerCase(Locale.ROOT).toUpperCase(Locale.ROOT);
        return Normalizer.normalize(capitals.toLowerCase(Locale.ROOT), Normalizer.Form.NFKD);
    }

    /** Returns true if both are spellings of one name. A null {@code other} matches no name. */
    public static boolean isSame(String name, String other) {
        return other != null && key(name).equals(key(other));
    }

    /** Returns true if both names have one {@link #storedKey}. */
    public static boolean isStoredAlike(String name, String other) {
        return other != null && storedKey(name).equals(storedKey(other));
    }

    /**
     * Returns the candidates that have the typed name. If some are stored under that very spelling, it returns only
     * those, so that the owners of two spellings can each be chosen.
     */
    public static <T> List<T> find(String typed, Collection<T> candidates, Function<T, Stream<String>> names) {
        List<T> same = candidates.stream()
                .filter(one -> names.apply(one).anyMatch(name -> isSame(typed, name)))
                .toList();
        List<T> alike = same.stream()
                .filter(one -> names.apply(one).anyMatch(name -> isStoredAlike(typed, name)))
                .toList();
        return alike.isEmpty() ? same : alike;
    }

    /**
     * Returns true for a mark that is written in only one letter case. Greek capitals drop their accents, although an
     * iota subscript becomes a letter. The Turkish capital i keeps its dot, where other languages write I.
     */
    private static boolean isWrittenInOneCaseOnly(int letter, int mark) {
        boolean greek = Character.UnicodeScript.of(letter) == Character.UnicodeScript.GREEK;
        return greek != (mark == IOTA_BELOW)
                || mark == DOT_ABOVE && (letter == 'i' || letter == 'I' || letter == DOTLESS_I);
    }
}
