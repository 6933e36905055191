package org.gavel.node.web.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;

/**
 * Counts the open connections and closes those that are too slow. Jetty's idle timeout is not enough for that, because
 * every single byte restarts it.
 */
final class OpenConnections implements Connection.Listener {
    private static final long NONE = Long.MAX_VALUE;

    private final Limits limits;
    private final Map<Connection, Client> clients = new ConcurrentHashMap<>();
    private final Map<InetAddress, Integer> admittedByAddress = new HashMap<>();
    private int admitted;

    OpenConnections(Limits limits) {
        this.limits = limits;
    }

    @Override
    public void onOpened(Connection connection) {
        if (!(connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress remote)
                || !add(connection, remote.getAddress())) {
            connection.getEndPoint().close();
        }
    }

    private synchronized boolean add(Connection connection, InetAddress address) {
        boolean addressIsFull = admittedByAddress.getOrDefault(address, 0) >= limits.connectionsPerAddress();
        boolean surplus = (addressIsFull || admitted >= limits.connections())
                && !closeLongestIdle(addressIsFull ? address : null);
        if (surplus && clients.size() - admitted >= Limits.SURPLUS_CONNECTIONS) {
            return false;
        }
        if (!surplus) {
            admitted++;
            admittedByAddress.merge(address, 1, Integer::sum);
        }
        clients.put(connection, new Client(connection, address, surplus));
        return true;
    }

    /** Closes a connection that a browser has kept open for later, of the given address unless that is null. */
    private boolean closeLongestIdle(InetAddress address) {
        Optional<Client> longest = clients.values().stream()
                .filter(client -> !client.surplus && (address == null || client.address.equals(address)))
                .filter(client -> client.idleUntilMs() != NONE)
                .min(Comparator.comparingLong(Client::idleUntilMs));
        longest.ifPresent(this::close);
        return longest.isPresent();
    }

    private void close(Client client) {
        onClosed(client.connection);
        client.disconnect();
    }

    @Override
    public synchronized void onClosed(Connection connection) {
        Client client = clients.remove(connection);
        if (client != null && !client.surplus) {
            admitted--;
            admittedByAddress.computeIfPresent(client.address, (address, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Returns null if the connection has been closed. */
    Client client(Connection connection) {
        return clients.get(connection);
    }

    void closeOverdue() {
        long nowMs = nowMs();
        for (Client client : clients.values()) {
            if (client.isOverdue(nowMs)) {
                close(client);
            }
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Is one connection, with the time by which its client must have sent a request's head or taken a response. */
    final class Client implements SendBudget.Holder {
        private final Connection connection;
        private final InetAddress address;
        private final boolean surplus;
        private long deadlineMs = nowMs() + limits.requestMs();
        /** Counts the bytes received up to the end of the last request. It is negative unless the client is idle. */
        private long idleAtBytes = -1;

        private Client(Connection connection, InetAddress address, boolean surplus) {
            this.connection = connection;
            this.address = address;
            this.surplus = surplus;
        }

        InetAddress address() {
            return address;
        }

        boolean isSurplus() {
            return surplus;
        }

        synchronized void onRequest() {
            idleAtBytes = -1;
            deadlineMs = NONE;
        }

        synchronized void onWriting() {
            deadlineMs = nowMs() + limits.responseMs();
        }

        synchronized void onWritten() {
            deadlineMs = NONE;
        }

        synchronized void onIdle() {
            idleAtBytes = connection.getBytesIn();
            deadlineMs = nowMs() + Limits.IDLE_MS;
        }

        private synchronized long idleUntilMs() {
            return connection.getBytesIn() == idleAtBytes ? deadlineMs : NONE;
        }

        private synchronized boolean isOverdue(long nowMs) {
            if (idleAtBytes >= 0 && connection.getBytesIn() > idleAtBytes) {
                idleAtBytes = -1;
                deadlineMs = nowMs + limits.requestMs();
            }
            return nowMs >= deadlineMs;
        }

        @Override
        public void disconnect() {
            connection.getEndPoint().close();
        }
    }
}
