package org.gavel.node.catalogue.postgres;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JDBC URL of a PostgreSQL database. It never contains a password, so it is safe to show. */
public record DatabaseUrl(String text) {
    private static final String SCHEME = "jdbc:postgresql:";
    private static final String EXAMPLE = "jdbc:postgresql://HOST:5432/DATABASE?user=NAME";
    private static final Pattern HOSTS = Pattern.compile(SCHEME + "//([^/?]*)(.*)");
    /** Matches from {@code password=} or {@code sslpassword=} to the end, because a password may hold any character. */
    private static final Pattern PARAMETER = Pattern.compile("(?is)(?<=password=).*");
    /** Matches the password in {@code //user:password@host}. A user name such as {@code a@b} is not one. */
    private static final Pattern USER_INFO = Pattern.compile("(?is)(postgres(?:ql)?://[^:/?]*:)(?!\\d+/[^?]*\\?).*@");

    /**
     * Checks the URL.
     *
     * @throws IllegalArgumentException with a message for the user, which does not repeat the URL
     */
    public DatabaseUrl {
        if (!text.equals(withoutPassword(text))) {
            throw new IllegalArgumentException("the database URL contains a password, which other users could read in "
                    + "the process list; write it like " + EXAMPLE + ", and put the password into a file for "
                    + "--catalogue-password-file, into PGPASSWORD or into .pgpass");
        }
        if (!text.startsWith(SCHEME) || text.replaceFirst("\\?.*", "").contains("@")) {
            throw new IllegalArgumentException(
                    "this is not the URL of a PostgreSQL database; write it like " + EXAMPLE);
        }
    }

    /** Masks the password of a database URL in a text that is about to be shown. */
    public static String withoutPassword(String text) {
        return PARAMETER.matcher(USER_INFO.matcher(text).replaceFirst("$1***@")).replaceFirst("(hidden)");
    }

    /** Returns a URL for each host that this one names. */
    List<String> perHost() {
        Matcher parts = HOSTS.matcher(text);
        return parts.matches()
                ? Arrays.stream(parts.group(1).split(",", -1))
                        .map(host -> SCHEME + "//" + host + parts.group(2))
                        .toList()
                : List.of(text);
    }

    /** Returns the URL without its parameters, for everybody who can see the cluster's status. */
    public String location() {
        return text.replaceFirst("\\?.*", "");
    }

    @Override
    public String toString() {
        return text;
    }
}
