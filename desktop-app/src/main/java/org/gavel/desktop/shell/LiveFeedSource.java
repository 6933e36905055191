package org.gavel.desktop.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.gavel.desktop.feed.AppHistory;
import org.gavel.desktop.feed.ClusterFeed;
import org.gavel.desktop.feed.DemoCluster;
import org.gavel.desktop.feed.FailedFeed;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.Identities;
import org.gavel.desktop.feed.LiveFeed;
import org.gavel.desktop.feed.LocalNodes;
import org.gavel.desktop.feed.RivalBidder;
import org.gavel.desktop.model.event.EventAccess;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.runtime.launcher.JvmLauncher;
import org.gavel.node.runtime.supervisor.NodeProcesses;
import org.gavel.protocol.identity.Uid;

/** Real clusters; local nodes are started from the very program that runs now. */
public final class LiveFeedSource implements FeedSource {
    private final JvmLauncher launcher;
    private final Identities identities;
    private final Integer demoPort;
    private final AppHistory history;
    private final Optional<EventAccess> events;

    /**
     * @param identities the bidders of this machine
     * @param demoPort   where demo clusters are, or null for any free one
     */
    public LiveFeedSource(JvmLauncher launcher, Identities identities, Integer demoPort, Optional<EventAccess> events, AppHistory history) {
        this.history = history;
        this.events = events;
        this.launcher = launcher;
        this.identities = identities;
        this.demoPort = demoPort;
    }

    @Override
    public Optional<EventAccess> events() {
        return events;
    }

    @Override
    public Uid uidOf(String name) {
        return identities.uidOf(name);
    }

    @Override
    public Uid renamed(String before, String name) {
        // Whoever has no name yet looks on as the user of this machine, and stays the same person.
        return identities.rename(before.isEmpty() ? IdentityFile.defaultName() : before, name);
    }

    @Override
    public ClusterFeed live(FeedSettings settings) {
        return open(settings, LocalNodes.of(launcher, settings));
    }

    @Override
    public List<FoundCluster> search(String bind, FeedSettings settings) {
        return FoundCluster.search(bind, settings);
    }

    @Override
    public ClusterFeed demo(FeedSettings settings) {
        String cluster = settings.cluster().equals(FeedSettings.CLUSTER) ? DemoCluster.CLUSTER : settings.cluster();
        FeedSettings own = settings.withCluster(cluster).withWords(null).withBind("loopback").withPort(demoPort == null ? NodeProcesses.freePort() : demoPort);
        LocalNodes nodes = LocalNodes.ofDemo(launcher, own);
        DemoCluster.plan(nodes);
        ClusterFeed feed = open(own, nodes);
        try {
            if (feed instanceof LiveFeed live) {
                RivalBidder.join(live);
            }
            return feed;
        } catch (IOException e) {
            return new FailedFeed(own, e.getMessage());
        }
    }

    private ClusterFeed open(FeedSettings settings, LocalNodes nodes) {
        try {
            return LiveFeed.open(settings, nodes, history);
        } catch (IOException | IllegalArgumentException e) {
            nodes.close();
            return new FailedFeed(settings, e.getMessage());
        }
    }
}
