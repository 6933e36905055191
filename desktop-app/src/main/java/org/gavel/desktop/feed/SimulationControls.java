package org.gavel.desktop.feed;

import java.util.Optional;
import org.gavel.desktop.feed.steps.DatagramAction;
import org.gavel.desktop.feed.steps.PausedInstant;
import org.gavel.desktop.feed.steps.StepFilter;

/** The dials of a simulated cluster. Every call may come from any thread and takes effect at once, between two instants of the simulation. */
public interface SimulationControls {
    /** Dials at one moment. */
    record Dials(boolean paused, double speed, double crashesPerMinute) { }

    Dials dials();

    /** Stands still, or goes on. */
    void paused(boolean still);

    /** Runs to the next thing that the user can see, and pauses. */
    void step();

    /** Undoes the last step or command since the simulation was paused. */
    void back();

    /** Delays the visible datagrams until a timer has done something that the user can see. */
    void awaitTimer();

    /** Does something to a datagram, if it is still in flight. */
    void handle(DatagramAction action, long datagram);

    /** Tells the simulation what the user sees. */
    void filter(StepFilter shown);

    /** Returns the instant of the frame that was taken last, if the user is stepping. */
    Optional<PausedInstant> instant();

    /** @param factor simulated seconds a second: {@link SimulatedFeed#SPEED_MIN} to {@link SimulatedFeed#SPEED_MAX} */
    void speed(double factor);

    /** @param perMinute of simulated time a node is killed at random, and started again ten seconds later; 0 for never */
    void crashes(double perMinute);

    /** Returns the task for which a lesson has set this simulation up. */
    Optional<Exercise> exercise();
}
