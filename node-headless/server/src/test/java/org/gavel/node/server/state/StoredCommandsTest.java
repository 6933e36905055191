package org.gavel.node.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.node.server.state.command.RingCommand;
import org.gavel.node.server.state.directory.DirectoryCommand;
import org.gavel.node.server.state.event.EventStateCommand;
import org.gavel.protocol.identity.Uid;
import org.junit.jupiter.api.Test;

/** Fixes the stored form of the commands that are written from their components, which a renaming would change. */
class StoredCommandsTest {
    private static final Uid NODE = new Uid(0xB2);

    @Test
    void shouldStoreTheCommandsOfTheDirectory() {
        assertStored(new DirectoryCommand.Elect("a"), "{'type':'elect','auctionId':'a'}");
        assertStored(
                new DirectoryCommand.Activated("a", 3, NODE, List.of()),
                "{'type':'activated','auctionId':'a','epoch':3,'active':'00000000000000b2','members':[]}");
        assertStored(new DirectoryCommand.Lapse("a", "r"), "{'type':'lapse','auctionId':'a','reason':'r'}");
        assertStored(new DirectoryCommand.Retitle("a", "t"), "{'type':'retitle','auctionId':'a','title':'t'}");
        assertStored(new DirectoryCommand.Release("i", "r"), "{'type':'release','itemId':'i','requestId':'r'}");
        assertStored(new DirectoryCommand.Freed("a"), "{'type':'freed','auctionId':'a'}");
    }

    @Test
    void shouldStoreTheCommandsOfTheEvent() {
        assertStored(new EventStateCommand.Reserve("r", List.of()), "{'type':'reserve','requestId':'r','paddles':[]}");
        assertStored(new EventStateCommand.Retire(List.of(NODE)), "{'type':'retire','nodes':['00000000000000b2']}");
    }

    @Test
    void shouldStoreTheCommandsOfTheCluster() {
        assertStored(new ClusterCommand.Founded(), "{'type':'founded'}");
        assertStored(new ClusterCommand.Dissolve("r"), "{'type':'dissolve','reason':'r'}");
    }

    private static void assertStored(RingCommand command, String json) {
        assertThat(new String(command.toBytes(), StandardCharsets.UTF_8)).isEqualTo(json.replace('\'', '"'));
    }
}
