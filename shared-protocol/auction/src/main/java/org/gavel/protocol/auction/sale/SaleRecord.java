package org.gavel.protocol.auction.sale;

/**
 * Splits and joins a sale's result and its record, which lists the outcome of every lot. The record is sent as the last
 * field of the result. It is stored separately, because the result is parsed for every status request.
 */
public final class SaleRecord {
    /** This marker occurs at most once in a result, because quotes inside strings are escaped. */
    private static final String NAME = ",\"record\":";

    private SaleRecord() {}

    /** Returns the record in a result, or an empty string if there is none. */
    public static String of(String result) {
        int at = result.indexOf(NAME);
        return at < 0 ? "" : result.substring(at + NAME.length(), result.length() - 1);
    }

    public static String without(String result) {
        int at = result.indexOf(NAME);
        return at < 0 ? result : result.substring(0, at) + "}";
    }

    public static String with(String result, String record) {
        return record.isEmpty() ? result : result.substring(0, result.length() - 1) + NAME + record + "}";
    }
}
