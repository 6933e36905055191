package org.gavel.protocol.client.status;

import com.google.gson.annotations.SerializedName;

/** Whether a replicated group commits entries, which for an auction means that it takes bids. */
public enum GroupState {
    @SerializedName("serving")
    SERVING,
    /** A quorum responds, but no leader serves yet. */
    @SerializedName("electing")
    ELECTING,
    /** No quorum can exist, not even among the nodes that do not respond. */
    @SerializedName("paused")
    PAUSED,
    /** It may be paused, or serving out of sight. */
    @SerializedName("unknown")
    UNKNOWN
}
