package org.gavel.node.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gavel.node.cli.AllCommands;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.admin.ConfigCommand;
import org.gavel.node.cli.admin.NodeCommand;
import org.gavel.node.cli.bidding.ListCommand;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.sale.SellCommand;
import org.gavel.node.options.ExitCode;
import org.gavel.node.options.Settings;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks settings from environment variables and files. */
class SettingsTest {
    @TempDir
    Path folder;

    private final Program program = new Program();

    private String file(String... lines) throws IOException {
        return Files.writeString(folder.resolve("hall.conf"), String.join("\n", lines))
                .toString();
    }

    @Test
    void shouldPreferTheCommandLineToVariablesAndVariablesToFiles() throws IOException {
        String file = file(
                "# the hall",
                "cluster = hall",
                "port = 46000",
                "--timeout=3s",
                "peer = 127.0.0.1",
                "peer = 127.0.0.1:45000");
        program.environment = Map.of("GAVEL_CONFIG", file, "GAVEL_PORT", "46001", "GAVEL_TIMEOUT", "4s");

        assertThat(program.run("status", "--timeout", "5s")).isZero();
        assertThat(program.opened.cluster.cluster()).isEqualTo("hall");
        assertThat(program.opened.cluster.port()).isEqualTo(46_001);
        assertThat(program.opened.cluster.peers()).hasSize(2);
        assertThat(program.opened.timeoutMs).isEqualTo(5_000);
    }

    @Test
    void shouldSearchForAsLongAsAChosenTimeoutSays() {
        assertThat(searchMs("status")).isEqualTo(5_000);
        assertThat(searchMs("status", "--timeout", "15s")).isEqualTo(15_000);
        program.environment = Map.of("GAVEL_TIMEOUT", "1m");
        assertThat(searchMs("status")).isEqualTo(60_000);
    }

    private long searchMs(String... words) {
        assertThat(program.run(words)).isZero();
        return program.opened.settings(new Uid(1)).discoveryMs();
    }

    @Test
    void shouldNameTheNodeButNotASale() throws IOException {
        Settings settings =
                new Settings(Map.of(), Computer.Platform.LINUX, "/nowhere", "--config", file("name = amber"));
        NodeCommand node = new NodeCommand();
        CommandLine sell = new CommandLine(new SellCommand()).setDefaultValueProvider(settings);

        new CommandLine(node).setDefaultValueProvider(settings).parseArgs();
        sell.parseArgs("lots.csv");

        OptionSpec saleName = sell.getCommandSpec().findOption("--name");
        assertThat(node.name).isEqualTo("amber");
        assertThat(saleName.<String>getValue()).isEqualTo(saleName.defaultValue());
    }

    /** A new option that shares a setting's name fails here until somebody has decided whether it means the same. */
    @Test
    void shouldApplyASettingOnlyWhereItsOptionMeansTheSame() throws IOException {
        String all = file(ConfigCommand.options().keySet().stream()
                .map(name -> name + " = x")
                .toArray(String[]::new));
        Settings settings = new Settings(Map.of(), Computer.Platform.LINUX, "/nowhere", "--config", all);
        List<OptionSpec> common =
                new CommandLine(new ListCommand()).getCommandSpec().options();
        CommandContext context = new CommandContext(program, null, false, Map.of(), null, null, null);
        List<String> applied = new ArrayList<>();
        CommandLine root = AllCommands.of(context);
        List<CommandLine> commands = new ArrayList<>(root.getSubcommands().values());
        root.getSubcommands()
                .values()
                .forEach(group -> commands.addAll(group.getSubcommands().values()));
        for (CommandLine line : commands) {
            Object command = line.getCommand();
            CommandSpec spec = line.getCommandSpec();
            for (OptionSpec option : spec.options()) {
                boolean isClientOption = command instanceof ClientCommand
                        && common.stream().anyMatch(one -> one.longestName().equals(option.longestName()));
                boolean isJsonSwitch = option.longestName().equals("--json")
                        && option.typeInfo().isBoolean();
                if (settings.given(option) != null
                        && !(command instanceof NodeCommand)
                        && !isClientOption
                        && !isJsonSwitch) {
                    applied.add(spec.name() + " " + option.longestName());
                }
            }
        }

        assertThat(applied)
                .containsExactlyInAnyOrder(
                        "status --watch",
                        "clusters --bind",
                        "clusters --cluster",
                        "clusters --passphrase-file",
                        "clusters --peer",
                        "clusters --port",
                        "create --bind",
                        "create --peer",
                        "create --port",
                        "join --bind",
                        "join --peer",
                        "join --port",
                        "resume --bind",
                        "resume --peer",
                        "resume --port",
                        "salvage --bind",
                        "salvage --peer",
                        "salvage --port",
                        "restore --bind",
                        "restore --peer",
                        "restore --port",
                        "explain --watch",
                        "catalogue --catalogue-password-file",
                        "operator --as",
                        "operator --passphrase-file",
                        "bench --no-crash-hints");
    }

    @Test
    void shouldIgnoreEmptyVariables() {
        program.environment = Map.of("GAVEL_PASSPHRASE_FILE", "", "GAVEL_PORT", " ");

        assertThat(program.run("status")).isZero();
        assertThat(program.opened.cluster.port()).isEqualTo(45_454);
    }

    @Test
    void shouldFindThePersonsOwnFile() throws IOException {
        Files.createDirectories(folder.resolve("gavel"));
        Files.writeString(folder.resolve("gavel").resolve("config"), "cluster = mine\n");
        program.environment = Map.of("XDG_CONFIG_HOME", folder.toString());

        assertThat(new Settings(program.environment, Computer.Platform.LINUX, "/nowhere")
                        .all()
                        .get("cluster")
                        .value())
                .isEqualTo("mine");
    }

    @Test
    void shouldNameWhereAWrongValueComesFrom() throws IOException {
        assertThat(program.run("status", "--config", file("cluster = hall", "port = many")))
                .isEqualTo(2);
        assertThat(program.run("status", "--config", file("clutser = hall"))).isEqualTo(2);
        assertThat(program.run("status", "--config", file("hall"))).isEqualTo(2);
        assertThat(program.err.get(0)).contains("'many' is not a whole number", "hall.conf, line 2");
        assertThat(program.err.get(1)).contains("no setting 'clutser'", "did you mean 'cluster'?");
        assertThat(program.err.get(2)).contains("line 1: 'hall' is not a setting");
    }

    @Test
    void shouldShowEachSettingWithItsSource() throws IOException {
        program.environment = Map.of("GAVEL_HEARTBEAT", "1s");

        assertThat(program.run("config", "--config", file("cluster = hall"))).isZero();
        assertThat(program.out)
                .anyMatch(line -> line.matches("cluster +hall +.*hall.conf, line 1"))
                .anyMatch(line -> line.matches("heartbeat +1s +GAVEL_HEARTBEAT"))
                .anyMatch(line -> line.matches("port +45454 +default"));
    }

    @Test
    void shouldRefuseTheFormerNameOfThePassphraseFile() throws IOException {
        assertThat(program.run("list", "--config", file("class-file = words"))).isEqualTo(ExitCode.USAGE);
        assertThat(program.err)
                .singleElement()
                .asString()
                .contains("line 1: this setting is now called 'passphrase-file'");

        program.environment = Map.of("GAVEL_CLASS_FILE", "words");
        assertThat(program.run("list")).isEqualTo(ExitCode.USAGE);
        assertThat(program.err).last().asString().contains("GAVEL_CLASS_FILE: this setting is now called");
    }

    @Test
    void shouldTakeThePassphraseFileFromAnOptionASettingOrAVariable() throws IOException {
        String name = "passphrase-file";
        String variable = "GAVEL_PASSPHRASE_FILE";
        assertThat(program.run("list", "--" + name, "typed")).isZero();
        assertThat(program.opened.cluster.passphraseFile).hasToString("typed");

        String config = file(name + " = from-file");
        assertThat(program.run("list", "--config", config)).isZero();
        assertThat(program.opened.cluster.passphraseFile).hasToString("from-file");

        program.environment = Map.of("GAVEL_CONFIG", file("passphrase-file = from-file"), variable, "from-variable");
        assertThat(program.run("list")).isZero();
        assertThat(program.opened.cluster.passphraseFile).hasToString("from-variable");

        program.out.clear();
        assertThat(program.run("config", "--json")).isZero();
        assertThat(program.out).singleElement().asString().contains("\"option\":\"" + name + "\"", variable);
        assertThat(program.err).isEmpty();
    }
}
