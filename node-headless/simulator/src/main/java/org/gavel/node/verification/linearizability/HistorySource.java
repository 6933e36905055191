package org.gavel.node.verification.linearizability;

import java.io.BufferedReader;

/**
 * One input of the checker.
 *
 * @param name the name used in messages, such as the file name; empty if there is only one source
 */
public record HistorySource(String name, BufferedReader lines) {}
