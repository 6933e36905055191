package org.gavel.protocol.text;

/** Writes a number with the English words that agree with it. */
public final class Plurals {
    private Plurals() {}

    /** Returns a text such as "1 node" or "3 nodes". */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Returns a text such as "1 entry" or "3 nodes are", for words whose plural is more than a final s. */
    public static String count(long number, String singular, String plural) {
        return number + " " + (number == 1 ? singular : plural);
    }
}
