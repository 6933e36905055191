package org.gavel.node.verification.simulation.campaign;

/** What can be done to a world; each is drawn with its weight. */
enum FaultKind {
    LOSS(6, "loss of 1 to 30 %"),
    DUPLICATES(3, "duplicates"),
    DELAY(4, "delay up to 300 ms with jitter"),
    REORDERING(4, "reordering"),
    NO_CRASH_HINTS(3, "crash hints missing"),
    FALSE_CRASH_HINTS(3, "crash hints false"),
    NO_BROADCAST(1, "broadcasts lost"),
    PARTITION(4, "full partition"),
    ASYMMETRIC_PARTITION(3, "partition in one direction"),
    ONE_WAY_CUT(5, "one link cut in one direction"),
    ISOLATION(3, "one node isolated"),
    CLOG(5, "links clogged up to 5 s"),
    SWIZZLE(3, "swizzle"),
    PAUSE(8, "process paused 1 to 15 s"),
    STARVED(4, "process starved of CPU time"),
    CLIENT_PAUSE(2, "client paused"),
    CLIENT_CRASH(2, "client crashed, another in its place"),
    CRASH_INM(7, "crash of the manager"),
    CRASH_ACTIVE(9, "crash of an auctioneer"),
    CRASH_FOLLOWER(7, "crash of a follower"),
    CRASH_IDLE(4, "crash of an idle node"),
    CRASH_NEWCOMER(3, "crash of a joining node"),
    TERMINATE(3, "graceful shutdown"),
    POWER_OFF(3, "power off: nothing answers"),
    DISK_ERROR(3, "crash at a write to the disk"),
    SLOW_DISK(4, "disk slow, up to 200 ms a write"),
    CLOCK_JUMP(3, "wall clock jumps"),
    HIGHER_UID_JOINS(3, "a node with a higher ID joins"),
    TWIN(1, "a second process with a live node's ID"),
    KILL_IN_ELECTION(4, "kill within an election"),
    KILL_IN_TAKE_OVER(4, "kill within a failover"),
    KILL_IN_REPLACEMENT(4, "kill within a replacement"),
    KILL_IN_CLOSE(4, "kill within a close"),
    POWER_CUT_OF_ALL(4, "power cut of all machines"),
    POWER_CUT_OF_SOME(4, "power cut of some machines"),
    POWER_CUT_ROLLING(3, "machines lose power one after the other"),
    POWER_CUT_IN_A_DECISION(5, "power cut within a decision"),
    /** It is never drawn by weight. Only the plans of runs with a set number of nodes per machine contain it. */
    MACHINE_LOSS(0, "a whole machine goes silent"),
    /** It is never drawn by weight. Only the plans of runs with disasters contain it. */
    DISASTER(0, "most machines are wiped or lost");

    private final int weight;
    private final String words;

    FaultKind(int weight, String words) {
        this.weight = weight;
        this.words = words;
    }

    String words() {
        return words;
    }

    /** Returns true if every long campaign meets this fault. */
    boolean isDrawn() {
        return weight > 0;
    }

    /** It starts a process that was not there before, and that may stay. */
    boolean addsMachine() {
        return this == HIGHER_UID_JOINS || this == CRASH_NEWCOMER;
    }

    static FaultKind drawn(java.util.SplittableRandom dice) {
        int sum = 0;
        for (FaultKind kind : values()) {
            sum += kind.weight;
        }
        int at = dice.nextInt(sum);
        for (FaultKind kind : values()) {
            at -= kind.weight;
            if (at < 0) {
                return kind;
            }
        }
        throw new IllegalStateException("the weights sum up to more than they are");
    }
}
