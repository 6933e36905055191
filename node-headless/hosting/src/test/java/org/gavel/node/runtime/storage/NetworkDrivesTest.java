package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A laptop's host name may change, so it must not decide whose an event on its own disk is. */
class NetworkDrivesTest {
    @ParameterizedTest
    @CsvSource({"nfs4, true", "cifs, true", "fuse.sshfs, true", "ecryptfs, false", "exfat, false", "bcachefs, false"})
    void shouldTellSharedDrivesFromUnusualLocalOnes(String type, boolean isShared) {
        assertThat(Evidence.isOfNetwork(type)).isEqualTo(isShared);
    }
}
