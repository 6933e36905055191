package org.gavel.desktop.screens.learn.lesson;

/**
 * A student's answer to a question, and what then happened.
 *
 * @param page the title of the question's page; may be empty
 */
public record Prediction(String page, String question, String predicted, String outcome, boolean right) {}
