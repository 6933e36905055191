package org.gavel.protocol.web;

import com.google.gson.JsonObject;
import java.util.regex.Pattern;
import org.gavel.protocol.auction.AuctionTerms;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * The picture of one lot.
 *
 * @param subject the ID of a sale or of an item
 * @param lot the lot's number, which is {@link #ONLY_LOT} for an item
 * @param id the hash of the picture as 32 hex digits, or an empty string if the picture was removed
 */
public record LotPicture(String subject, String lot, String id) {
    /** The lot number under which an item's picture is recorded. */
    public static final String ONLY_LOT = "1";

    private static final int ID_CHARS = 32;
    private static final Pattern ID = Pattern.compile("([0-9a-f]{" + ID_CHARS + "})?");

    public boolean isRemoved() {
        return id.isEmpty();
    }

    public JsonObject toJson() {
        return Json.object("subject", subject, "lot", lot, "id", id);
    }

    /** Reads what {@link #toJson} wrote. */
    public static LotPicture fromJson(JsonFields in) throws MalformedException {
        LotPicture picture = new LotPicture(
                in.text("subject", AuctionTerms.AUCTION_ID_CHARS_MAX),
                in.text("lot", SaleLot.NUMBER_CHARS_MAX),
                in.text("id", ID_CHARS));
        if (picture.lot.isEmpty()) {
            throw new MalformedException("a picture needs the number of its lot");
        }
        if (!ID.matcher(picture.id).matches()) {
            throw new MalformedException("a picture's ID must be " + ID_CHARS + " lower-case hex digits");
        }
        return picture;
    }
}
