package org.gavel.node.tools;

import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command whose options have constraints that the parser does not check. */
public abstract class BoundedCommand implements Callable<Integer> {
    @Spec
    protected CommandSpec spec;

    /** Reports a usage error with the given message unless the condition holds. */
    protected final void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
