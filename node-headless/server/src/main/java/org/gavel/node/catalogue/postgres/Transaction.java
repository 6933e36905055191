package org.gavel.node.catalogue.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.gavel.node.catalogue.store.StoreException;

/** Runs the statements of one transaction. Values always travel as parameters. */
final class Transaction implements Transactions {
    /** Long results are fetched in parts of this size, so that they are never in memory as a whole. */
    private static final int FETCH_ROWS = 250;
    /** Separates Gavel's advisory locks from those of other programs. It spells "gavl". */
    private static final int LOCK_SPACE = 0x6761766c;

    /** Converts the current row of a result. */
    interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Handles the current row of a result. */
    interface Visitor {
        void visit(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final PostgresConnector database;

    Transaction(Connection connection, PostgresConnector database) {
        this.connection = connection;
        this.database = database;
    }

    /** Applies the settings. They end with the transaction, because a pooler lends the session to other programs. */
    void begin() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED"
                    + "; SET LOCAL statement_timeout = " + PostgresConnector.STATEMENT_TIMEOUT_MS
                    // A frozen manager must not keep its locks.
                    + "; SET LOCAL idle_in_transaction_session_timeout = " + PostgresConnector.STATEMENT_TIMEOUT_MS
                    // A confirmed result leaves the ring's log, so it must survive a crash or a failover of the
                    // database.
                    + "; SELECT set_config('synchronous_commit', 'on', true)"
                    + " WHERE current_setting('synchronous_commit') IN ('off', 'local')"
                    // Compiling a query takes longer than any search.
                    + "; SET LOCAL jit = off");
        }
    }

    /** Makes the work a part of this transaction. */
    @Override
    public <T> T transact(Work<T> work) throws StoreException {
        try {
            return work.run(this);
        } catch (SQLException e) {
            throw new StoreException(database.describe(e), e);
        }
    }

    /** Waits until no other transaction of any cluster changes the tables or the items. */
    void lockAll() throws SQLException {
        query("SELECT pg_advisory_xact_lock(?::bigint)", row -> true, LOCK_SPACE);
    }

    /** Waits until no other transaction of any cluster works on this item. */
    void lock(String itemId) throws SQLException {
        query("SELECT pg_advisory_xact_lock(?, ?)", row -> true, LOCK_SPACE, itemId.hashCode());
    }

    <T> List<T> query(String sql, Reader<T> reader, Object... parameters) throws SQLException {
        List<T> rows = new ArrayList<>();
        visit(sql, 0, row -> rows.add(reader.read(row)), parameters);
        return rows;
    }

    /** Visits a result of any length. */
    void stream(String sql, Visitor visitor) throws SQLException {
        visit(sql, FETCH_ROWS, visitor);
    }

    int update(String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            return statement.executeUpdate();
        }
    }

    void rollBack() throws SQLException {
        connection.rollback();
        begin();
    }

    private void visit(String sql, int fetchRows, Visitor visitor, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, parameters);
            statement.setFetchSize(fetchRows);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    visitor.visit(rows);
                }
            }
        }
    }

    private static void bind(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }
}
