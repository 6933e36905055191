package org.gavel.node.verification.simulation.check;

/** The invariants of protocol.md section 13 by name. */
public final class InvariantNames {
    /** 1. At most one serving leader per (group, epoch). */
    public static final String ONE_LEADER = "one-leader-per-epoch";
    /** 2. Committed logs agree entry by entry, on all nodes, for ever; and whoever takes over has all of them. */
    public static final String LOGS_AGREE = "committed-logs-agree";
    /** 3. An acknowledged bid is in the final log, once. */
    public static final String BID_KEPT = "acknowledged-bid-kept-once";
    /** 4. All clients deliver the same sequence, gap-free. */
    public static final String ONE_ORDER = "one-order-at-all-clients";
    /** 5. The price rises strictly; the winner is the highest valid bid. */
    public static final String HIGHEST_WINS = "price-rises-highest-bid-wins";
    /** Lots of a sale come, go and are sold as its clerks and its clock say, each once (rules.md). */
    public static final String LOT_BY_LOT = "lots-as-the-clerk-says";
    /** A lot with a fixed price sells what its rules allow, and never more than its quantity. */
    public static final String NEVER_OVERSOLD = "never-oversold";
    /** Every copy of a sale, on nodes and clients and in the ring's log, is the same at the same place of its order. */
    public static final String SALE_COPIES = "sale-copies-agree";
    /** Whatever stood still, a lot ends by its clock only after bidders had their time. */
    public static final String LOT_HAS_TIME = "every-lot-has-its-time";
    /** 6. No accept after the close; one close. */
    public static final String ONE_CLOSE = "nothing-after-the-one-close";
    /** 7. An item is sold at most once. */
    public static final String SOLD_ONCE = "item-sold-once";
    /** 8. FIFO for each sender, despite its crash. */
    public static final String FIFO = "fifo-per-sender";
    /** 8. What one correct member delivers of a reliable multicast, all do, and the same. */
    public static final String AGREEMENT = "agreement";
    /** 9. Every queue, window, log and table stays within its named limit. */
    public static final String LIMITS = "within-limits";
    /** 10. Fault-free LCR message counts within section 6. */
    public static final String LCR_COST = "lcr-message-counts";
    /** Eventually: one view with one INM, the highest-uid idle node; auctions whole; operations answered; no stale duty. */
    public static final String HEALS = "heals-in-time";
    /** Bidding continues while one of three or more machines is away, and acceptors are spread over machines afterwards. */
    public static final String SURVIVES_A_MACHINE = "survives-one-machine";
    /** Bids, payments and starts succeed in time on a majority of machines that can talk, whatever the others do. */
    public static final String MAJORITY_PROGRESSES = "majority-makes-progress";
    /** An event takes bids whenever it says so. If it says "Protected", it still does after any one computer is lost. */
    public static final String PROTECTION_TRUE = "protection-is-true";
    /** An event takes bids and payments, and shows its computers as connected, while a majority of its voters can talk. */
    public static final String MAJORITY_WORKS = "majority-works";
    /** A computer deletes no photo that the others lack. */
    public static final String PHOTOS_KEPT = "photos-kept";
    /** An acknowledged bid or payment that a disk still has is in the event, or the organiser is shown that it is missing. */
    public static final String NOTHING_LOST_SILENTLY = "nothing-lost-silently";
    /** An event carries out the removals that it offers, and ends up listing exactly the computers that run it. */
    public static final String EVENT_SETTLES = "event-settles";
    /** Each view of a foundation is built on the one installed before it (protocol.md section 8). */
    public static final String VIEWS_FOLLOW = "views-follow-each-other";
    /** An auction whose claim was released is never opened, nor the other way about (protocol.md section 8). */
    public static final String RELEASED_UNOPENED = "released-never-opens";
    /** One order of each auction's operations explains all that clients were told, in real time; 'unknown' is not enough (docs/reference/history-checker.md). */
    public static final String LINEARIZABLE = "histories-linearize";
    /** What a client hears accepted is, at that moment, on two disks. */
    public static final String STORED = "acknowledged-is-on-disk";
    /** A node makes a copy of an auction only once the ring's log has named it, and none twice. */
    public static final String SEAT_BEFORE_COPY = "seat-before-copy";
    /** An auction opens only once the ring has committed that it may, and the ring takes a result only once the auction has committed it. */
    public static final String LOGS_IN_STEP = "logs-in-step";
    /** After a power cut of all machines every auction goes on once they are back, with the time that was left. */
    public static final String ALL_GOES_ON = "all-back-all-goes-on";
    /** A result that was told is found by the machines that are there. */
    public static final String RESULTS_KEPT = "results-kept";
    /** 11. An acknowledged entry of the ledger is kept exactly once. */
    public static final String ENTRY_KEPT = "ledger-entry-kept-once";
    /** 11. Every bill equals the reference model's, and two desks never pay the same bill. */
    public static final String BILLS_RIGHT = "bills-match-the-model";
    /** 12. An auction holds its item's claim in an external catalogue from before its election until its result. */
    public static final String CLAIM_HELD = "database-claim-held";
    /** 12. An external catalogue ends up with exactly the sales that the ring has committed. */
    public static final String RESULT_WRITTEN = "database-result-written-once";
    /** 12. After healing, neither the database nor the ring holds anything for an auction that gave up its item. */
    public static final String NO_CLAIM_LEFT = "no-database-claim-left";
    /** 13. A guest's idempotency key takes effect at most once, and every web node gives it the same answer. */
    public static final String KEY_ONCE = "one-answer-per-key";
    /** 13. A token always checks in the same guest, whose paddle nobody else has. */
    public static final String ONE_GUEST = "one-guest-per-token";
    /** 14. A node deletes no committed entry that a user caused, and joins no ring that lacks those it has. */
    public static final String NOTHING_DESTROYED = "nothing-destroyed";
    /** 14. The reader of a ledger that lacks something is warned, as long as a node remains that can know. */
    public static final String NO_FALSE_SUCCESS = "no-false-success";
    /** Nothing unexpected is thrown on a host's thread. */
    public static final String NO_EXCEPTION = "no-exception";
    /** One seed, run twice, is the same run. */
    public static final String SAME_TWICE = "same-seed-same-run";

    /** A fresh client reads exactly the reference model's history of every auction, also after its end. */
    public static final String HISTORY_KEPT = "history-matches-the-model";

    private InvariantNames() { }
}
