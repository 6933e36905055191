package org.gavel.protocol.auction.sale;

import com.google.gson.JsonArray;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gavel.protocol.auction.HighBid;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * What the winner of a lot could have set against a further bid at the close. Paper bids are compared with it.
 *
 * @param maximumCents the winner's maximum, which only the staff may be shown; or 0
 * @param isBoughtAtOnce true if the winner ended the bidding at the buy-now price
 */
public record WinnersClaim(long maximumCents, boolean isBoughtAtOnce) {
    /** The claim of a winner who has only the highest bid. */
    public static final WinnersClaim NONE = new WinnersClaim(0, false);

    static final String FIELD = "claims";

    /** Leaves out the maximum, because a program may log a sale. */
    @Override
    public String toString() {
        return isBoughtAtOnce ? "bought at once" : "won by bidding";
    }

    /** Writes the claims in the order of their lots' keys, so that all replicas write the same bytes. */
    static JsonArray toJson(Map<String, WinnersClaim> claims) {
        return claims.isEmpty()
                ? null
                : Json.array(
                        new TreeMap<>(claims).entrySet().stream().toList(),
                        one -> Json.object(
                                "lot",
                                one.getKey(),
                                HighBid.MAXIMUM_FIELD,
                                one.getValue().maximumCents == 0 ? null : one.getValue().maximumCents,
                                "bought",
                                one.getValue().isBoughtAtOnce ? true : null));
    }

    static Map<String, WinnersClaim> fromJson(JsonFields sale) throws MalformedException {
        return sale
                .list(
                        FIELD,
                        SaleWord.LOTS_MAX,
                        one -> Map.entry(
                                one.text("lot", SaleSnapshot.KEY_CHARS_MAX),
                                new WinnersClaim(one.numberOr(HighBid.MAXIMUM_FIELD, 0L), one.flagOr("bought", false))))
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, (first, last) -> last));
    }
}
