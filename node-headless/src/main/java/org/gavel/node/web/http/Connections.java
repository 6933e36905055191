package org.gavel.node.web.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.Connection;

/**
 * Counts the open connections and closes those that are too slow. Jetty's idle timeout is not enough for that, because
 * every single byte restarts it.
 */
final class Connections implements Connection.Listener {
    private static final long NONE = Long.MAX_VALUE;

    private final Limits limits;
    private final Map<Connection, Client> clients = new ConcurrentHashMap<>();
    private final Map<InetAddress, Integer> admittedByAddress = new HashMap<>();
    private int admitted;

    Connections(Limits limits) {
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
        boolean surplus = admitted >= limits.connections()
                || admittedByAddress.getOrDefault(address, 0) >= limits.connectionsPerAddress();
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
                client.disconnect();
                onClosed(client.connection);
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
