package org.gavel.desktop.launch;

import org.gavel.protocol.wire.Release;
import picocli.CommandLine.IVersionProvider;

/** Reads the version for {@code --version} from the jar's manifest. */
final class ManifestVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"gavel " + Release.name()};
    }
}
