package org.gavel.desktop.feed;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.client.session.HeldBack;
import org.gavel.protocol.identity.Uid;

/**
 * What only this app's own client knows.
 *
 * @param bidder the user's ID, or NOBODY in a recording
 * @param heldBack the last entries that have arrived behind a gap, oldest first
 */
public record OwnClient(Uid bidder, List<HeldBack> heldBack) {
    public static final OwnClient NONE = new OwnClient(Uid.NOBODY, List.of());

    /** This covers the entries that the window shows, for several auctions. */
    private static final int HELD_BACK_MAX = 64;

    public OwnClient {
        heldBack = List.copyOf(heldBack);
    }

    /** Returns this client with the latest news of an entry. */
    OwnClient with(HeldBack entry) {
        List<HeldBack> all = new ArrayList<>(heldBack);
        all.removeIf(earlier -> earlier.client().equals(entry.client())
                && earlier.group() == entry.group()
                && earlier.index() == entry.index());
        all.add(entry);
        return new OwnClient(bidder, all.subList(Math.max(0, all.size() - HELD_BACK_MAX), all.size()));
    }
}
