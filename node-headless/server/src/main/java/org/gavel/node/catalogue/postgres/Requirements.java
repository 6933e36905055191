package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds what would let a database show its items now, but fail when an auction starts or ends. */
final class Requirements {
    /** SQL_ASCII stores any bytes unchanged. */
    private static final Set<String> ENCODINGS = Set.of("UTF8", "SQL_ASCII");

    private record Grant(String table, List<String> privileges) {}

    private static final List<Grant> GRANTS = List.of(
            new Grant("gavel_results", List.of("SELECT", "INSERT", "UPDATE", "DELETE")),
            new Grant("gavel_claims", List.of("SELECT", "INSERT", "UPDATE")),
            new Grant("gavel_requests", List.of("SELECT", "INSERT", "DELETE")));

    private Requirements() {}

    /** Refuses a database that takes no writes or cannot store every name. */
    static void checkDatabase(Transaction sql) throws SQLException {
        if (value(sql, "pg_is_in_recovery()").equals("true")) {
            throw new SQLException("the server is a standby, which takes no writes; put the primary into the URL");
        }
        if (value(sql, "current_setting('transaction_read_only')").equals("on")) {
            throw new SQLException(
                    "the session is read-only; turn off default_transaction_read_only for this user and database");
        }
        String encoding = value(sql, "current_setting('server_encoding')");
        if (!ENCODINGS.contains(encoding)) {
            throw new SQLException("its encoding is " + encoding + ", which cannot store every bidder's name; create a "
                    + "database with 'createdb --encoding UTF8 --template template0'");
        }
    }

    /** Refuses a user who cannot write Gavel's own tables. The items may be read-only. */
    static void checkPrivileges(Transaction sql) throws SQLException {
        List<String> missing = new ArrayList<>();
        String user = value(sql, "quote_ident(current_user)");
        for (Grant grant : GRANTS) {
            for (String privilege : grant.privileges()) {
                if (value(sql, "has_table_privilege(?::text, ?::text)", grant.table(), privilege)
                        .equals("false")) {
                    missing.add(
                            "GRANT " + String.join(", ", grant.privileges()) + " ON " + grant.table() + " TO " + user);
                    break;
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new SQLException("the user cannot record or correct sales; as the tables' owner, run: "
                    + String.join("; ", missing));
        }
    }

    private static String value(Transaction sql, String expression, Object... parameters) throws SQLException {
        return sql.query("SELECT " + expression + "::text", row -> row.getString(1), parameters)
                .get(0);
    }
}
