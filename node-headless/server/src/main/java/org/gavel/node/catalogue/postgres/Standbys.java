package org.gavel.node.catalogue.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The synchronous standbys that the server waits for. No timeout ends that wait, and the backend outlasts its client,
 * so Gavel looks before it writes. It reads only what the server shows to a user without special rights.
 *
 * @param needed how many of them have to confirm a commit
 * @param names their application names, where a star stands for any
 */
record Standbys(int needed, List<String> names) {
    /** A commit that has waited for this long shows that a standby is frozen or cut off, though still connected. */
    private static final int OVERDUE_S = 2;

    private static final String ANY = "*";
    private static final Pattern COUNTED =
            Pattern.compile("(?is)\\s*(?:(?:FIRST|ANY)\\s+)?([0-9]{1,9})\\s*\\((.*)\\)\\s*");
    private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*)\"|[^\\s,\"]+");

    /** Reads the setting {@code synchronous_standby_names}. */
    static Standbys parse(String setting) {
        Matcher counted = COUNTED.matcher(setting);
        boolean hasCount = counted.matches();
        List<String> names = NAME.matcher(hasCount ? counted.group(2) : setting)
                .results()
                .map(name ->
                        name.group(1) == null ? name.group() : name.group(1).replace("\"\"", "\""))
                .toList();
        return new Standbys(hasCount ? Integer.parseInt(counted.group(1)) : Math.min(1, names.size()), names);
    }

    /** Fails, with the standby's name, if a commit would hang. */
    static void require(Transaction sql) throws SQLException {
        Standbys standbys = parse(sql.query("SHOW synchronous_standby_names", row -> row.getString(1))
                .get(0));
        if (standbys.needed == 0) {
            return;
        }
        List<String> connected =
                sql.query("SELECT coalesce(application_name, '') FROM pg_stat_replication", row -> row.getString(1));
        if (connected.stream().filter(standbys::includes).count() < standbys.needed) {
            List<String> missing = new ArrayList<>(standbys.names);
            missing.removeIf(name -> connected.stream().anyMatch(name::equalsIgnoreCase));
            throw failure(missing, "is not connected");
        }
        List<Boolean> overdue = sql.query(
                "SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
                        + " AND query_start < clock_timestamp() - interval '" + OVERDUE_S + " s'",
                row -> true);
        if (!overdue.isEmpty()) {
            throw failure(connected.stream().filter(standbys::includes).toList(), "does not confirm any write");
        }
    }

    private boolean includes(String applicationName) {
        return names.stream().anyMatch(name -> name.equals(ANY) || name.equalsIgnoreCase(applicationName));
    }

    private static SQLException failure(List<String> suspects, String fault) {
        String which = suspects.isEmpty() || suspects.contains(ANY)
                ? "a synchronous standby"
                : "the synchronous standby " + String.join(" or ", suspects);
        return new SQLException(which + " " + fault + "; start it, or change synchronous_standby_names");
    }
}
