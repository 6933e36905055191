package org.gavel.node.cli.output;

/** Where a command's lines go: standard output and error, or above the shell's prompt. Safe from any thread. */
public interface Lines {
    /** A line of the command's result. */
    void out(String line);

    /** A sentence on what went wrong, or a notice. */
    void err(String sentence);

    /** Keeps other accounts from reading the file, if any, to which a secret is about to be printed. */
    default void makePrivate() {}
}
