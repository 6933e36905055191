package org.gavel.desktop.screens.learn.lesson;

/** One step of a lesson, which either acts on the cluster or waits for a condition. */
interface LessonAction {
    /** Starts the step. Returns a sentence that tells the student of it, or an empty string if there is none. */
    String begin(LessonCluster cluster);

    /**
     * Returns whether the step has finished. It is called after every step of the simulation.
     *
     * @param begunMs when the step started
     */
    default boolean isDone(LessonCluster cluster, long begunMs) {
        return true;
    }

    /** Returns whether the step waits for something that may never happen, so that it needs a time limit. */
    default boolean canTimeOut() {
        return true;
    }

    /** Describes the result of the finished step, or returns an empty string if there is nothing to report. */
    default String outcome(LessonCluster cluster) {
        return "";
    }

    /** Returns whether the simulation runs on until the ring shows the result, if this is the last of several steps. */
    default boolean settles() {
        return true;
    }

    /** Returns whether the simulation may fast-forward because there is nothing to see. */
    default boolean canFastForward() {
        return false;
    }
}
