package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.List;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The answer to a {@code web} request: the entries of the directory that changed after the client's position. Guests
 * and pictures are never deleted, so each entry replaces the client's entry with the same key.
 *
 * @param next the position to ask from next time; it equals the client's position if the node knows nothing newer
 * @param more whether further pages follow
 * @param addresses all addresses, unless nothing has changed
 * @param earlierUrls the addresses that have stopped serving, latest first, unless nothing has changed
 * @param event the whole profile, unless nothing has changed
 */
public record DirectoryPage(
        Position next,
        boolean more,
        List<WebGuest> guests,
        List<LotPicture> pictures,
        List<WebAddress> addresses,
        List<String> earlierUrls,
        EventProfile event) {
    /**
     * How far a client has read. Versions are comparable only within one epoch of one ring, because an operator who
     * forgets nodes may lose the latest changes. A client therefore starts again in each epoch.
     *
     * @param foundation the cluster instance ID of the ring
     * @param epoch the epoch of the ring's view
     * @param version the number of changes that the directory has had
     */
    public record Position(long foundation, long epoch, long version) {
        public static final Position START = new Position(0, 0, 0);

        /** Returns true if the versions of the two positions are comparable. */
        public boolean isSameEpoch(Position other) {
            return foundation == other.foundation && epoch == other.epoch;
        }

        /** Returns true if this position is a later one than the other, or belongs to another ring. */
        public boolean supersedes(Position other) {
            return isSameEpoch(other) ? version > other.version : foundation != other.foundation || epoch > other.epoch;
        }

        /** Returns true if the other position is from after a continuation that this one does not know. */
        public boolean isOfEarlierGeneration(Position other) {
            return foundation == other.foundation && EpochGeneration.isHigher(other.epoch, epoch);
        }

        public JsonObject toJson() {
            return Json.object("foundation", foundation, "epoch", epoch, "version", version);
        }

        public static Position fromJson(JsonFields in) throws MalformedException {
            return new Position(in.number("foundation"), in.number("epoch"), in.number("version"));
        }
    }

    /** Returns the answer for a client that lacks nothing. */
    public static DirectoryPage unchanged(Position known) {
        return new DirectoryPage(known, false, List.of(), List.of(), List.of(), List.of(), EventProfile.NONE);
    }

    public JsonObject toJson() {
        return Json.add(
                next.toJson(),
                "more",
                more ? true : null,
                "guests",
                guests.isEmpty() ? null : Json.array(guests, WebGuest::toJson),
                "pictures",
                pictures.isEmpty() ? null : Json.array(pictures, LotPicture::toJson),
                "addresses",
                addresses.isEmpty() ? null : Json.array(addresses, WebAddress::toJson),
                "earlierUrls",
                earlierUrls.isEmpty() ? null : Json.array(earlierUrls, url -> url),
                "event",
                event.toJson());
    }

    /** Reads what {@link #toJson} wrote. */
    public static DirectoryPage fromJson(JsonFields in) throws MalformedException {
        return new DirectoryPage(
                Position.fromJson(in),
                in.flagOr("more", false),
                in.list("guests", WebLimits.PAGE_ENTRIES_MAX, WebGuest::fromJson),
                in.list("pictures", WebLimits.PAGE_ENTRIES_MAX, LotPicture::fromJson),
                in.list("addresses", RingView.MEMBERS_MAX, WebAddress::fromJson),
                WebAddress.earlierUrls(in),
                EventProfile.within(in));
    }
}
