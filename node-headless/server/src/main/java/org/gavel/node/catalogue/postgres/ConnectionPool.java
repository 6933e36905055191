package org.gavel.node.catalogue.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.gavel.node.catalogue.store.StoreException;
import org.postgresql.util.PSQLWarning;
import org.slf4j.LoggerFactory;

/** Runs transactions on reused connections. There are at most as many connections as calling threads. */
final class ConnectionPool implements Transactions {
    private static final int VALIDATION_TIMEOUT_S = 1;

    private final PostgresConnector database;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    ConnectionPool(PostgresConnector database) {
        this.database = database;
    }

    /** Commits the work. After a failure the connection is closed, which rolls the work back. */
    @Override
    public <T> T transact(Work<T> work) throws StoreException {
        Connection connection = null;
        try {
            connection = take();
            connection.setAutoCommit(false);
            Transaction transaction = new Transaction(connection, database);
            transaction.begin();
            T result = work.run(transaction);
            connection.clearWarnings();
            connection.setAutoCommit(true); // commits
            requireReplicated(connection);
            idle.push(connection);
            connection = null;
            return result;
        } catch (SQLException e) {
            throw new StoreException(database.describe(e), e);
        } finally {
            close(connection);
        }
    }

    /** If somebody cancels the wait for a standby, the server reports the commit as a success with a warning. */
    private static void requireReplicated(Connection connection) throws SQLException {
        for (SQLWarning warning = connection.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning fromServer
                    && "SyncRepWaitForLSN"
                            .equals(fromServer.getServerErrorMessage().getRoutine())) {
                throw new SQLException("the wait for the synchronous standby was cancelled");
            }
        }
    }

    /** Tests a connection before reusing it, so that the first call after a restart of the database succeeds. */
    private Connection take() throws SQLException {
        Connection connection = idle.poll();
        if (connection != null) {
            if (connection.isValid(VALIDATION_TIMEOUT_S)) {
                return connection;
            }
            close(connection);
            closeIdle();
        }
        return database.connect();
    }

    @Override
    public void closeIdle() {
        for (Connection connection = idle.poll(); connection != null; connection = idle.poll()) {
            close(connection);
        }
    }

    private static void close(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            LoggerFactory.getLogger(ConnectionPool.class).debug("a database connection was already broken", e);
        }
    }
}
