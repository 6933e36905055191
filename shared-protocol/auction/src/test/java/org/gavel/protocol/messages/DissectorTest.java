package org.gavel.protocol.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.protocol.wire.DatagramCodec;
import org.gavel.protocol.wire.NumberFields;
import org.gavel.protocol.wire.WireType;
import org.gavel.protocol.wire.WireTypes;
import org.junit.jupiter.api.Test;

/** Keeps the tables of the Wireshark dissector in step with the wire format. */
class DissectorTest {
    @Test
    void shouldKnowThisVersionAndEveryMessageType() throws IOException {
        String lua = Files.readString(Path.of("../../docs/examples/gavel.lua"));
        String binary = lua.lines()
                .filter(line -> line.startsWith("local BINARY"))
                .findFirst()
                .orElseThrow();

        assertThat(lua.lines()).contains("local VERSION = " + DatagramCodec.VERSION);
        for (WireType type : WireTypes.all()) {
            String name = type.record().getSimpleName();
            assertThat(lua).contains("[" + type.code() + "] = \"" + name + "\"");
            assertThat(binary.contains(" " + name + " = "))
                    .as("%s has binary fields", name)
                    .isEqualTo(NumberFields.countOf(type) > 0);
        }
    }
}
