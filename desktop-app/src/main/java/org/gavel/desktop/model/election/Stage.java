package org.gavel.desktop.model.election;

import java.util.List;
import org.gavel.protocol.explain.ElectionAccount.Cause;

/** The stages of all stories. Those of an election come first, in their order. A stage has any number of steps. */
public enum Stage {
    /** The leader crashes, falls silent or steps down. */
    CRASH("Failure"),
    /** Other nodes notice that the leader does not respond, or learn of its shutdown. */
    SUSPECTED("Suspected"),
    /** Tokens travel along the ring, and are forwarded or discarded. */
    TOKENS("Tokens"),
    /** A token has returned to its sender, which announces itself. */
    NOMINATED("Nominated"),
    /** The nominee collects promises. */
    PROMISES("Promises"),
    /** The new leader serves. */
    LEADER("New auctioneer"),

    HELLO("Hello"),
    ANSWERS("Answers"),
    JOIN_REQUEST("Join request"),
    LOG("Log"),
    NEW_VIEW("New view"),
    /** A whole election within another story. */
    ELECTION("Election"),

    REQUEST("Request"),
    IDLE_NODES("Idle nodes"),
    ANSWER("Answer"),

    SUBMIT("Submit"),
    ORDER("Order"),
    STORE("Store"),
    COMMIT("Commit"),
    MULTICAST("Multicast"),
    DELIVER("Deliver"),

    REASON("Reason"),
    IDLE_NODE("Idle node"),
    CATCH_UP("Catch up"),
    VOTE("Vote"),

    SEARCH("Search"),
    REPEAT("Repetition"),

    CLOSE("Close"),
    NOTICE("Notice"),
    RESULT("Result"),
    IDLE_AGAIN("Idle again");

    public static final List<Stage> OF_ELECTION = List.of(CRASH, SUSPECTED, TOKENS, NOMINATED, PROMISES, LEADER);

    private final String title;

    Stage(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns the name of this stage in an election with this cause. A leader that gives notice is not suspected. */
    public String title(Cause cause, boolean shutDown, boolean isOfRing) {
        return switch (this) {
            case CRASH ->
                switch (cause) {
                    case ENDED -> shutDown ? "Shutdown" : "Crash";
                    case FIRST -> "Start";
                    case YIELDED -> "Handover";
                    case SILENT, UNKNOWN, ITSELF -> title;
                };
            case SUSPECTED -> shutDown || cause == Cause.YIELDED ? "Notified" : title;
            case LEADER -> isOfRing ? "New manager" : title;
            default -> title;
        };
    }
}
