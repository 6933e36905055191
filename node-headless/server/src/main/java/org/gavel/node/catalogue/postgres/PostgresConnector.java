package org.gavel.node.catalogue.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import org.postgresql.Driver;

/** Opens connections to one database, with timeouts. It is the only holder of the password. */
public final class PostgresConnector {
    /** The server cancels a statement after this time, including one that waits for a lock. */
    static final int STATEMENT_TIMEOUT_MS = 3_000;
    /** This ends the wait for a server that is frozen or cut off. It is longer than the statement timeout. */
    private static final int SOCKET_TIMEOUT_S = 5;

    private static final int CONNECT_TIMEOUT_S = 3;
    private static final String UNREACHABLE = "08001";

    private final DatabaseUrl url;
    private final String password;

    /** The position of the host that answered last, so that a silent one costs its timeout only once. */
    private volatile int lastGoodHost;

    /** With a null password, the driver looks for one in {@code .pgpass}. */
    public PostgresConnector(DatabaseUrl url, String password) {
        this.url = url;
        this.password = password;
    }

    public DatabaseUrl url() {
        return url;
    }

    /** Opens a connection. Parameters in the URL take precedence over the timeouts for connecting and reading. */
    Connection connect() throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("ApplicationName", "gavel");
        properties.setProperty("connectTimeout", String.valueOf(CONNECT_TIMEOUT_S));
        properties.setProperty("socketTimeout", String.valueOf(SOCKET_TIMEOUT_S));
        // A generic plan cannot use what the search text says about the number of matches.
        properties.setProperty("prepareThreshold", "0");
        properties.setProperty("logServerErrorDetail", "false");
        if (password != null) {
            properties.setProperty("password", password);
        }
        List<String> hosts = url.perHost();
        if (hosts.size() > 1) {
            properties.setProperty("targetServerType", "primary");
        }
        return connectToFirst(hosts, properties);
    }

    /**
     * The driver would share one timeout among all hosts, so that a silent one leaves no time for the others. It would
     * also look for the whole list in .pgpass, as if it were one name.
     */
    private Connection connectToFirst(List<String> urls, Properties properties) throws SQLException {
        SQLException failure = null;
        int first = lastGoodHost;
        for (int tried = 0; tried < urls.size(); tried++) {
            int host = (first + tried) % urls.size();
            try {
                // DriverManager would hide a driver that another class loader has loaded.
                Connection connection = new Driver().connect(urls.get(host), properties);
                lastGoodHost = host;
                return connection;
            } catch (SQLException e) {
                // A server's refusal says more than another's silence.
                failure = failure == null || UNREACHABLE.equals(failure.getSQLState()) ? e : failure;
            }
        }
        throw failure;
    }

    /** Describes a failure in one line, with a remedy where there is a usual one. */
    public String describe(SQLException failure) {
        String state = failure.getSQLState() == null ? "" : failure.getSQLState();
        String message = String.valueOf(failure.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(ERROR|FATAL): ", "")
                .replaceFirst("\\.$", "");
        return switch (state) {
            case "28P01", "08004" -> refusedLogin(state, message);
            case "42P01" -> message + "; create the tables with 'gavel-node catalogue init'";
            case "42703" -> message + "; gavel_items needs the columns " + String.join(", ", Schema.ITEM_COLUMNS);
            case "57014" -> "the database did not answer within " + STATEMENT_TIMEOUT_MS / 1_000 + " s";
            default ->
                message.contains("SSL root certificate")
                        ? message + "; add &sslrootcert=FILE to the URL, with the certificate that signed the server's"
                        : message;
        };
    }

    /** The driver reports a missing password as 08004, a state that it also uses for other refusals. */
    private String refusedLogin(String state, String message) {
        if (password == null && state.equals("08004") && message.contains("password")) {
            return "the database needs a password for the login, but none was given; put it into a file for "
                    + "--catalogue-password-file, into PGPASSWORD or into .pgpass";
        }
        return "the database refused the login; check the user in the URL, and the password in "
                + (password == null ? ".pgpass" : "--catalogue-password-file or, without that option, in PGPASSWORD");
    }
}
