package org.gavel.node.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the fingerprints of file systems that a test cannot mount. */
class FingerprintTest {
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
            # evidence:inode:creation time, before and now; copy; can tell; passes as a rename
            FILE_IDS:1002a:0,    FILE_IDS:1002a:0,    false, true,  true
            FILE_IDS:1002a:0,    FILE_IDS:2002a:0,    true,  true,  false
            FILE_IDS:1002a:0,    HINTS::5,            false, false, false
            CREATION_TIMES:2a:5, CREATION_TIMES:2b:5, false, true,  true
            CREATION_TIMES:2a:5, CREATION_TIMES:2a:6, true,  true,  false
            CREATION_TIMES:2a:0, CREATION_TIMES:2b:5, false, false, false
            INODES:2a:5,         INODES:2b:5,         true,  true,  false
            INODES:2a:5,         HINTS:2a:5,          false, false, false
            HINTS::5,            HINTS::5,            false, false, true
            HINTS:2a:5,          HINTS:2b:6,          false, false, false
            HINTS::0,            HINTS::0,            false, false, false
            """)
    void shouldRelyOnlyOnWhatSurvivesAReboot(String before, String now, boolean copy, boolean canTell, boolean rename) {
        assertThat(parse(before).differenceTo(parse(now), false).isPresent()).isEqualTo(copy);
        assertThat(parse(before).canTell(parse(now), false)).isEqualTo(canTell);
        assertThat(parse(before).matches(parse(now))).isEqualTo(rename);
    }

    private static Fingerprint parse(String text) {
        String[] parts = text.split(":");
        Fingerprint.FileId id = new Fingerprint.FileId(parts[1], Long.parseLong(parts[2]));
        return new Fingerprint(Evidence.valueOf(parts[0]), id, id, id, null);
    }
}
