package org.gavel.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.host.simulation.SimulatedHost;
import org.gavel.protocol.host.simulation.SimulatedNetwork;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.PeerId;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.identity.ViewId;
import org.gavel.protocol.link.LinkLayer;
import org.gavel.protocol.link.LinkListener;
import org.gavel.protocol.link.LinkSettings;
import org.gavel.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/** Runs discovery alone on a simulated LAN. */
class DiscoveryTest {
    private static final ViewId VIEW = new ViewId(77, 1, 1);

    private final SimulatedNetwork network = new SimulatedNetwork(1);

    @Test
    void shouldLetSearchingNodesFindEachOther() {
        Node amber = new Node("amber", 1).search();
        Node birch = new Node("birch", 2).search();

        assertThat(amber.discovery.searchers()).containsExactly(amber.self, birch.self);
        assertThat(birch.discovery.searchers()).containsExactly(amber.self, birch.self);
        assertThat(amber.finds).containsExactly("a searcher");
    }

    @Test
    void shouldFindTheRingOfAMember() {
        new Node("amber", 1).view = VIEW;

        assertThat(new Node("birch", 2).search().finds).containsOnly("ring 77 of amber");
    }

    @Test
    void shouldKeepANodeWithDataAwayFromOtherRingsAndBootstraps() {
        new Node("amber", 1).view = VIEW;
        Node birch = new Node("birch", 2);
        birch.boundTo = 88;
        Node coral = new Node("coral", 3).search();
        birch.search();

        assertThat(birch.finds).isEmpty();
        assertThat(coral.finds).contains("data on birch");
        assertThat(coral.discovery.searchers()).containsExactly(coral.self);
    }

    private final class Node implements LinkListener, DiscoveryListener {
        private final List<String> finds = new ArrayList<>();
        private final SimulatedHost host;
        private final NodeRef self;
        private final Discovery discovery;
        private ViewId view = ViewId.NONE;
        private long boundTo;

        Node(String name, long id) {
            host = network.newHost(name);
            self = new NodeRef(new Uid(id), 1, host.address(), name, ProcessIdentity.UNKNOWN);
            LinkLayer links = new LinkLayer(host, self, "test", this, LinkSettings.DEFAULTS);
            discovery = new Discovery(self, host, links, this);
            host.start(links);
        }

        Node search() {
            discovery.forgetSearchers();
            host.execute(discovery::start);
            network.run(500);
            return this;
        }

        @Override
        public void onMessage(PeerId from, Address address, long group, Message message) {
            if (message instanceof Message.Hello hello) {
                discovery.onHello(hello);
            } else if (message instanceof Message.HelloReply reply) {
                discovery.onHelloReply(reply);
            }
        }

        @Override
        public void onRingFound(NodeRef member, ViewId itsView, NodeRef manager) {
            finds.add("ring " + itsView.foundation() + " of " + manager.name());
        }

        @Override
        public void onBoundNodeFound(NodeRef node) {
            finds.add("data on " + node.name());
        }

        @Override
        public void onSearcherFound() {
            finds.add("a searcher");
        }

        @Override
        public boolean isMember() {
            return !view.isNone();
        }

        @Override
        public ViewId view() {
            return view;
        }

        @Override
        public NodeRef manager() {
            return isMember() ? self : null;
        }

        @Override
        public long boundTo() {
            return boundTo;
        }
    }
}
