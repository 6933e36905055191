package org.gavel.node.cli.command;

import java.util.concurrent.TimeUnit;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.text.PlainText;

/** Prints the warning of a node that has answered without a quorum. That node words it, for all reads alike. */
public final class QuorumWarning {
    /** A client looks for a quorum for 600 ms before it asks a node without one. */
    private static final long WAIT_MS = 1_500;

    private QuorumWarning() {}

    /** Prints the warning on standard error, unless it is null. */
    public static void print(String doubt, Lines lines) {
        if (doubt != null) {
            lines.err(PlainText.line(doubt));
        }
    }

    /** Asks for the warning after a read that does not carry it. A late or failed answer prints nothing. */
    public static void askAndPrint(AuctionHouse house, Lines lines) {
        print(
                ClientCommand.await(house.status()
                        .thenApply(ClusterStatus::doubt)
                        .exceptionally(failure -> null)
                        .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)),
                lines);
    }
}
