package org.gavel.node.options;

/** The exit codes of every command (docs/reference/commands.md), beside those of {@link org.gavel.protocol.client.ClientException}. */
public final class ExitCode {
    public static final int DONE = 0;
    public static final int UNEXPECTED = 1;
    /** Wrong usage or input. */
    public static final int USAGE = 2;
    public static final int REFUSED = 4;
    /** The answer may lack something, or a change has not reached every node. */
    public static final int INCOMPLETE = 5;
    /** As a shell reports a program that Ctrl-C ended. */
    public static final int INTERRUPTED = 130;

    private ExitCode() { }
}
