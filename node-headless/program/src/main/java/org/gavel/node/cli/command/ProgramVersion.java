package org.gavel.node.cli.command;

import org.gavel.protocol.wire.Release;
import picocli.CommandLine.IVersionProvider;

/** Gives the answer to {@code --version}. */
public final class ProgramVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"gavel " + Release.name()};
    }
}
