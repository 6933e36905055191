package org.gavel.node.verification.mutation;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.regex.Pattern;
import org.gavel.protocol.monitor.RecordingLines;

/**
 * Marks a lost bid in a recording: in each replica of the auction's log, and in the messages that carry it to or from
 * the auctioneer.
 */
final class LostBid {
    private final String auctioneer;
    private final String entry;
    private final Pattern mention;

    /**
     * @param auctioneer the node ID of the auctioneer that accepted the bid, as 16 hex digits
     * @param epoch the epoch of the bid's log entry
     */
    LostBid(String auctioneer, long epoch, long index) {
        this.auctioneer = auctioneer;
        entry = epoch + "." + index;
        mention = Pattern.compile("\\bentry " + index + "\\b");
    }

    void mark(JsonObject line) {
        if (line.has("status")) {
            JsonElement auction = line.getAsJsonObject("status").get("auction");
            if (auction != null
                    && auction.isJsonObject()
                    && auction.getAsJsonObject().has("tail")) {
                markIn(auction.getAsJsonObject().getAsJsonArray("tail"));
            }
        } else if (line.has("event")) {
            JsonObject event = line.getAsJsonObject("event");
            boolean concerns = auctioneer.equals(event.get("node").getAsString())
                    || event.has("peer") && auctioneer.equals(event.get("peer").getAsString());
            if (concerns && mention.matcher(event.get("sentence").getAsString()).find()) {
                event.addProperty(
                        "kind", RecordingLines.markDoomed(event.get("kind").getAsString()));
            }
        }
    }

    private void markIn(JsonArray tail) {
        for (int i = 0; i < tail.size(); i++) {
            String tailEntry = tail.get(i).getAsString();
            if (tailEntry.substring(0, tailEntry.length() - 1).equals(entry)) {
                tail.set(i, new JsonPrimitive(entry + RecordingLines.LOST_MARK));
            }
        }
    }
}
