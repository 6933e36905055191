package org.gavel.desktop.feed;

import java.util.concurrent.CompletableFuture;

/**
 * A task that a student solves in a simulation.
 *
 * @param task one sentence that says what to do
 * @param solved completes on the simulation's thread, and stays complete if the student then steps back
 */
public record Exercise(String task, CompletableFuture<Void> solved) {}
