package org.gavel.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Surroundings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SubcommandTest {
    @ParameterizedTest
    @EnumSource
    void shouldBeSelectedByTheNameThatItsCommandDeclares(Subcommand command) {
        CommandContext context = Surroundings.ofProcess();
        CommandLine line = new CommandLine(context).addSubcommand(command.create(context));

        assertThat(line.getSubcommands()).containsOnlyKeys(command.word());
    }

    @Test
    void shouldCreateOnlyTheNamedCommand() {
        assertThat(Subcommand.neededFor("bid", "status", "125")).containsExactly(Subcommand.BID);
        assertThat(Subcommand.neededFor("Web-Address")).containsExactly(Subcommand.WEB_ADDRESS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "completion", "--help", "stauts", "@arguments"})
    void shouldCreateAllCommandsToListOrSuggestThem(String word) {
        assertThat(Subcommand.neededFor(word, "status")).containsExactly(Subcommand.values());
    }
}
