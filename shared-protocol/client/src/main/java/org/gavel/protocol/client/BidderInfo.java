package org.gavel.protocol.client;

import com.google.gson.annotations.JsonAdapter;

/**
 * A bidder in a sale.
 *
 * @param paddle the number that identifies this bidder in the sale and on the bill
 * @param uid the bidder's ID, as 16 hex digits
 * @param bids the number of accepted bids
 * @param bill the lowest paddle of this bidder's merged bill in a running sale, or null
 */
public record BidderInfo(int paddle, String uid, String name, long bids, @JsonAdapter(NotInJson.class) Integer bill) {}
