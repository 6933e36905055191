package org.gavel.node.cli.command;

import java.security.SecureRandom;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.files.SavedText;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.requests.ReplyJson;
import org.gavel.protocol.host.udp.SocketPolicy;
import org.gavel.protocol.link.Links;
import org.gavel.protocol.messages.AuctionMessage;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.wire.MessageCodec;

/**
 * Uses what every client needs once on a second core, while the main thread parses the command line. Each of these
 * first uses takes Java 10 to 30 ms, and none depends on the options.
 */
public final class HeadStart extends Thread {
    /** A bid needs neither the status nor the generated {@code equals} of a record. */
    private final boolean isBid;

    public HeadStart(boolean isBid) {
        super("head-start");
        this.isBid = isBid;
        setDaemon(true);
    }

    @Override
    public void run() {
        try {
            new SecureRandom().nextLong();
            SavedText.encodingOf(new byte[] {'a'});
            SocketPolicy.ofThisMachine();
            AuctionMessage.Lookup lookup = new AuctionMessage.Lookup(1, null, null);
            new MessageCodec().encode(Links.NODE_GROUP, lookup);
            String.format(Locale.ROOT, "%02d", 1);
            CompletableFuture.completedFuture(lookup).join();
            if (!isBid) {
                DirectoryPage.Position.START.equals(new DirectoryPage.Position(1, 1, 1));
                ReplyJson.prepare(ClusterStatus.class);
            }
        } catch (RuntimeException | LinkageError e) {
            // The command meets the same failure, and reports it.
        }
    }
}
