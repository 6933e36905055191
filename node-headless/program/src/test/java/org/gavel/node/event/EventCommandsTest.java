package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.Program;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.protocol.client.NoClusterException;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that need only the files of a stopped event. */
class EventCommandsTest {
    private static final String NAME = "fair-abcd";

    private final Program program = new Program();
    private EventFolder folder;

    @BeforeEach
    void saveAnEvent(@TempDir Path home) {
        String root = home.toString();
        program.environment =
                Map.of("GAVEL_CONFIG", "none", "HOME", root, "XDG_STATE_HOME", root, "LOCALAPPDATA", root);
        folder = SavedEvents.ofUser(program.environment, Computer.Platform.current(), root)
                .folder(NAME);
        EventNetwork network = new EventNetwork("loopback", 4711, List.of());
        folder.create(
                new SavedEvent(NAME, "Fair", "€", ComputerRole.MEMBER, new Uid(7), network, 5, 0),
                Phrase.parse("amber kite lemon otter wire"));
    }

    @Test
    void shouldShowTheFiveWordsBeforeDeletingButOnlyToAPerson() {
        program.run("event", "delete", "Fair");
        assertThat(program.err).noneMatch(line -> line.contains("amber kite"));

        program.interactive = true;
        program.input = "no\n";
        program.run("event", "delete", "Fair");

        assertThat(program.err)
                .anyMatch(line -> line.contains("backups open only") && line.contains("amber kite lemon otter wire"));
        assertThat(folder.passphraseFile()).exists();
    }

    @Test
    void shouldDeleteAnEventOnlyAfterAYes() {
        assertThat(program.run("event", "delete", "Fair")).isEqualTo(2);
        assertThat(program.err).anyMatch(line -> line.contains("may be the only one") && line.contains("--yes"));
        assertThat(folder.passphraseFile()).exists();

        assertThat(program.run("event", "delete", "Fair", "--yes", "--json")).isZero();

        assertThat(program.out).containsExactly("{\"deleted\":\"fair-abcd\"}");
        assertThat(folder.path()).doesNotExist();
    }

    @Test
    void shouldNameTheEventsOnlyIfACommandWithoutOneFindsNoCluster() {
        program.opener = options -> {
            throw new NoClusterException("no cluster answered");
        };

        assertThat(program.run("status", "--event", "Fair")).isEqualTo(3);
        assertThat(program.err)
                .noneMatch(line -> line.contains("add --event"))
                .contains("the event is stopped; 'gavel-node event resume fair-abcd' starts it");
        assertThat(program.run("status")).isEqualTo(3);

        assertThat(program.err).contains("to use an event of this computer, add --event fair-abcd for 'Fair'");
    }
}
