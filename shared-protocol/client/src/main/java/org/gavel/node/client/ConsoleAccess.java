package org.gavel.node.client;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.faults.FaultConsole;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.seal.Admission;

/** Makes a {@link FaultConsole} callable from any thread. */
public interface ConsoleAccess extends AutoCloseable {
    /** Runs the work on the console's thread. */
    <T> CompletableFuture<T> call(Function<FaultConsole, CompletableFuture<T>> work);

    @Override
    void close();

    /** Opens a console with a port and a thread of its own. */
    static ConsoleAccess open(
            BindAddress bind, int port, List<Address> peers, String cluster, Admission admission, long timeoutMs)
            throws IOException {
        UdpHost host = UdpHost.open(UdpHostSettings.of(bind, port)
                .withPeers(peers)
                .withListenDiscovery(false)
                .withDaemon(true)
                .withAdmission(admission));
        LinkLayer[] links = new LinkLayer[1];
        FaultConsole console = new FaultConsole(host, timeoutMs, (self, listener) -> {
            links[0] = new LinkLayer(host, self, cluster, listener);
            return links[0];
        });
        host.start(links[0]);
        return new ConsoleAccess() {
            @Override
            public <T> CompletableFuture<T> call(Function<FaultConsole, CompletableFuture<T>> work) {
                try {
                    return CompletableFuture.completedFuture(console).thenComposeAsync(work, host);
                } catch (RejectedExecutionException e) {
                    return CompletableFuture.failedFuture(new RefusedException("this client is closed"));
                }
            }

            @Override
            public void close() {
                host.close();
            }
        };
    }
}
