package org.gavel.node.server.state;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.server.state.directory.AuctionStage;
import org.gavel.node.server.state.directory.DirectoryEntry;
import org.gavel.node.server.state.directory.DirectoryState;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Moves a saved state to a ring of one node. Everything stays but the other nodes, with their names and addresses. */
public final class RestoredRing {
    private RestoredRing() {}

    /**
     * Returns the state of the new ring.
     *
     * @param view the ring's first view, which continues the saved ring or begins another
     * @param profile the event's settings and computers from now on
     * @param acceptor gives each unfinished auction its only acceptor, which is also its auctioneer
     */
    public static RingState of(
            RingState saved, RingView view, EventProfile profile, Function<DirectoryEntry, Acceptor> acceptor) {
        JsonObject json = saved.toJson();
        json.add("view", view.toJson());
        json.remove("machines");
        json.remove(FormerMembers.FIELD);
        json.add("auctions", Json.array(saved.directory().auctions(), auction -> {
            DirectoryEntry staffed = auction.stage().isOver()
                    ? auction.asFreed()
                    : led(auction, acceptor.apply(auction), view.id().epoch());
            return Json.add(staffed.toJson(), "group", groupNumber(auction, saved.view(), view));
        }));
        if (!profile.equals(saved.event().profile())) {
            JsonObject web = json.has("web") ? json.getAsJsonObject("web") : new JsonObject();
            json.add("web", Json.add(web, "version", saved.event().web().version() + 1));
            web.add("event", profile.toJson());
        }
        RingState restored = new RingState();
        try {
            restored.restore(JsonFields.bytes(json));
        } catch (MalformedException e) {
            throw new IllegalStateException("the restored ring's state cannot be read back: " + e.getMessage(), e);
        }
        restored.event().web().onView(view);
        // The clerks' keys may be lost with their computers, and a closed desk would not even admit the new one.
        restored.event().checkoutDesk().openAll();
        restored.event().paddles().leaveGap(EpochGeneration.of(view.id().epoch()));
        return restored;
    }

    /**
     * In another ring, the numbers keep the order of the starts, and leave the generations of the earlier ring behind.
     */
    private static long groupNumber(DirectoryEntry auction, RingView before, RingView now) {
        if (before.id().foundation() == now.id().foundation()) {
            return auction.assignment().group();
        }
        long offset = auction.assignment().group() - before.id().foundation();
        return now.id().foundation() + Math.floorMod(offset, 1L << DirectoryState.GENERATION_SHIFT);
    }

    private static DirectoryEntry led(DirectoryEntry auction, Acceptor only, long epoch) {
        NodeRef node = only.node();
        return auction.withStage(AuctionStage.RUNNING)
                .withGroup(new DirectoryEntry.Group(
                        List.of(node), List.of(only), List.of(), List.of(), node.uid(), epoch));
    }
}
