package org.gavel.desktop.screens.learn.lesson;

import java.util.Optional;
import java.util.stream.Stream;

/** What a student must bring about in an exercise. {@link GoalWatch} notices it. */
public enum Goal {
    /** The auctioneer dies before it commits the last bid, and a successor that had not received the bid keeps it. */
    BID_SURVIVES("the unanswered bid survives"),
    /** A running follower has stored the last bid, and then replaces that entry. */
    BID_OVERWRITTEN("the stored bid is overwritten"),
    /** A token with the highest follower's ID is dropped, and that follower becomes the auctioneer all the same. */
    TOKEN_LOST("the winning token is lost");

    private final String words;

    Goal(String words) {
        this.words = words;
    }

    /** Returns the goal that a lesson file names with these words. */
    static Optional<Goal> named(String text) {
        return Stream.of(values())
                .filter(goal -> goal.words.equalsIgnoreCase(text.strip()))
                .findFirst();
    }
}
