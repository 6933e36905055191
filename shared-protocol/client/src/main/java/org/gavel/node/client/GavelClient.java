package org.gavel.node.client;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gavel.protocol.client.AuctionClient;
import org.gavel.protocol.client.ClientSettings;
import org.gavel.protocol.client.session.HeldBack;
import org.gavel.protocol.host.Host;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.host.udp.UdpHost;
import org.gavel.protocol.host.udp.UdpHostSettings;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.seal.Admission;
import org.gavel.protocol.wire.InjectedFault;

/**
 * An {@link AuctionClient} with a thread of its own. Calls from other threads are gathered in the host's one queue: however many come while
 * the client's thread is busy, it is woken once. A program that must be fast works on the client's thread instead ({@link #onClientThread}),
 * where futures complete and the next call costs no hand-over.
 */
public final class GavelClient extends ConfinedClient {
    /** How long {@link #close} waits for the client's thread to send what is left. */
    private static final long FLUSH_MS = 1_000;

    private final UdpHost host;
    private final LinkLayer links;
    private volatile Thread clientThread;
    private Host.Cancellable isolationEnd = () -> { };

    private GavelClient(UdpHost host, AuctionClient client, LinkLayer links) {
        super(host, client, "this client is closed, or too many calls are waiting for its thread");
        this.host = host;
        this.links = links;
    }

    /**
     * Opens a client on this machine's network.
     *
     * @param peers addresses to ask directly, where broadcast does not reach
     * @throws IOException if no port can be had
     */
    public static GavelClient open(BindAddress bind, int discoveryPort, List<Address> peers, ClientSettings settings) throws IOException {
        return open(bind, discoveryPort, peers, settings, sentence -> { });
    }

    /**
     * The same, and tells when this machine loses its address and when it has another one, from which the client goes on.
     *
     * @param news gets sentences for people, on any thread; also the warning that two clusters have this name
     */
    public static GavelClient open(BindAddress bind, int discoveryPort, List<Address> peers, ClientSettings settings, Consumer<String> news) throws IOException {
        return open(bind, discoveryPort, peers, settings, Admission.to(settings.cluster(), null, () -> { }), news);
    }

    /**
     * The same, perhaps of a closed cluster.
     *
     * @param admission to the cluster of the settings; where that is closed to it, calls are refused with a sentence
     */
    public static GavelClient open(BindAddress bind, int discoveryPort, List<Address> peers, ClientSettings settings, Admission admission, Consumer<String> news)
            throws IOException {
        GavelClient[] itself = new GavelClient[1];
        Admission heeded = admission.andWhenClosed(() -> itself[0].failCallsInFlight(AdmissionRefusal.message(settings.cluster(), admission.isSealed())));
        UdpHost udp = UdpHost.open(UdpHostSettings.of(bind, discoveryPort).withPeers(peers).withListenDiscovery(false).withDaemon(true).withNews(news).withAdmission(heeded));
        LinkLayer[] links = new LinkLayer[1];
        AuctionClient client = new AuctionClient(udp, settings, (self, listener) -> {
            links[0] = new LinkLayer(udp, self, settings.cluster(), listener);
            return links[0];
        });
        client.onWarning(news);
        GavelClient opened = new GavelClient(udp, client, links[0]);
        itself[0] = opened;
        udp.start(links[0]);
        opened.submit(() -> opened.clientThread = Thread.currentThread());
        return opened;
    }

    /** Names the one listener for the entries that arrive behind a gap. It runs on the client's thread. */
    public void onHeldBack(Consumer<HeldBack> listener) {
        submit(() -> client().onHeldBack(listener));
    }

    /** Freezes this client for the given time, together with the node that it belongs to. */
    public void pauseFor(long ms) {
        host.pauseFor(ms);
    }

    /** Drops all of this client's datagrams for the given time, together with those of the node that it belongs to. */
    public void isolateFor(long ms) {
        submit(() -> {
            isolationEnd.cancel();
            links.impair(List.of(InjectedFault.of(InjectedFault.Kind.ISOLATE, ms)));
            isolationEnd = host.schedule(ms, () -> links.impair(List.of()));
        });
    }

    /** Returns whether the client's thread has ended, because it was closed or has failed. */
    public boolean isClosed() {
        return host.isClosed();
    }

    @Override
    public void close() {
        CountDownLatch flushed = new CountDownLatch(1);
        boolean accepted = submit(() -> {
            client().close();
            // What the last answers still owe to the auctions leaves at the end of this pass; the latch opens in the next one.
            submit(flushed::countDown);
        });
        if (accepted && Thread.currentThread() != clientThread) {
            try {
                flushed.await(FLUSH_MS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        host.close();
    }
}
