package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.server.replication.InitialLog;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Moves the state in a backup to a new ring. Everything stays but the computers, and the nodes with their names and
 * addresses.
 */
public final class RestoredRing {
    private RestoredRing() {}

    /**
     * Returns the state of the new ring.
     *
     * @param view the new ring's first view
     * @param acceptor gives each unfinished auction its only acceptor, which is also its auctioneer
     */
    public static RingState of(RingState saved, RingView view, Function<DirectoryEntry, Acceptor> acceptor) {
        JsonObject json = saved.toJson();
        json.add("view", view.toJson());
        json.remove("machines");
        json.add("auctions", Json.array(saved.auctions(), auction -> {
            DirectoryEntry staffed =
                    auction.stage().isOver() ? auction.asFreed() : led(auction, acceptor.apply(auction));
            return Json.add(staffed.toJson(), "group", groupNumber(auction, saved.view(), view));
        }));
        if (json.has("web")) {
            json.getAsJsonObject("web")
                    .add("event", new EventProfile(saved.web().event().fields(), List.of()).toJson());
        }
        RingState restored = new RingState();
        try {
            restored.restore(JsonFields.bytes(json));
        } catch (MalformedException e) {
            throw new IllegalStateException("the restored ring's state cannot be read back: " + e.getMessage(), e);
        }
        restored.web().onView(view);
        // The clerks' keys may be lost with their computers, and a closed desk would not even admit the new one.
        restored.checkoutDesk().openAll();
        restored.paddles().leaveGap(EpochGeneration.of(view.id().epoch()));
        return restored;
    }

    /** The numbers keep the order of the starts, and leave the generations of the earlier ring behind. */
    private static long groupNumber(DirectoryEntry auction, RingView before, RingView now) {
        long offset = auction.assignment().group() - before.id().foundation();
        return now.id().foundation() + Math.floorMod(offset, 1L << RingState.GENERATION_SHIFT);
    }

    private static DirectoryEntry led(DirectoryEntry auction, Acceptor only) {
        NodeRef node = only.node();
        return auction.withStage(AuctionStage.RUNNING)
                .withGroup(new DirectoryEntry.Group(
                        List.of(node), List.of(only), List.of(), List.of(), node.uid(), InitialLog.EPOCH));
    }
}
