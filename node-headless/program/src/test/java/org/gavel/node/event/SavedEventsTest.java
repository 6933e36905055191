package org.gavel.node.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.bidding.ListCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.event.EventCommands;
import org.gavel.node.cli.ledger.CheckoutCommand;
import org.gavel.node.cli.sale.SellCommand;
import org.gavel.node.client.event.ComputerRole;
import org.gavel.node.options.Settings;
import org.gavel.node.runtime.storage.NodeDataDirectory;
import org.gavel.node.runtime.supervisor.NodeProblem;
import org.gavel.protocol.host.udp.Wsl;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.seal.Phrase;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventProfile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Tests how a computer remembers its events. */
class SavedEventsTest {
    private static final Phrase WORDS = Phrase.parse("amber kite lemon otter wire");

    @TempDir
    Path home;

    private SavedEvents events() {
        return SavedEvents.ofUser(Map.of(), Computer.Platform.LINUX, home.toString());
    }

    private EventFolder save(String name, String title) {
        EventNetwork network = new EventNetwork("loopback", 4711, List.of(Address.parse("127.0.0.2:0")));
        EventFolder folder = events().folder(name);
        folder.create(new SavedEvent(name, title, "£", ComputerRole.MEMBER, new Uid(7), network, 5, 8081), WORDS);
        return folder;
    }

    @ParameterizedTest
    @CsvSource({
        "Spring auction, spring-auction",
        "Fête d’été 2027!, fete-dete-2027",
        "Весенний аукцион, event",
        "../../etc, etc",
        "The annual summer fair of the St Mary's school, the-annual-summer-fair-of-the"
    })
    void shouldDeriveANameThatNeedsNoQuoting(String title, String slug) {
        assertThat(SavedEvents.newName(title)).matches(slug + "-[a-z2-9]{4}").matches(SavedEvents::isName);
    }

    @Test
    void shouldOpenFormat1() throws IOException {
        Path folder = Files.createDirectories(events().folder("fair-2345").path());
        Files.writeString(
                folder.resolve("event.json"),
                """
                {"format":1,"name":"fair-2345","title":"Fête","currency":"£","role":"member",
                 "computer":"0000000000000007","bind":"loopback","port":4711,"peers":[{"address":"127.0.0.2:0"}],
                 "lastUsedMs":5,"webPort":8081}
                """);

        assertThat(events().find("fair-2345").read())
                .isEqualTo(save("fair-2345", "Fête").read());
    }

    private SavedEvents onMachine(String machine) {
        return new SavedEvents(home.resolve("events"), () -> machine);
    }

    private static EventFolder saveFair(SavedEvents events, long computer) {
        EventNetwork network = new EventNetwork("loopback", 4711, List.of());
        EventFolder folder = events.folder("fair-2345");
        folder.create(
                new SavedEvent("fair-2345", "Fair", "£", ComputerRole.MEMBER, new Uid(computer), network, 5, 0), WORDS);
        return folder;
    }

    @Test
    void shouldGiveEachComputerOfOneHomeItsOwnFolder() {
        EventFolder first = saveFair(onMachine("first"), 1);
        SavedEvents second = onMachine("second");

        assertThat(second.all(message -> {})).isEmpty();
        assertThat(second.ofOtherComputers()).extracting(EventFolder::path).containsExactly(first.path());
        assertThatThrownBy(() -> second.find("fair")).hasMessageContaining("belongs to another computer");
        assertThat(second.findMoved("fair").path()).isEqualTo(first.path());

        saveFair(second, 2);
        assertThat(second.ofOtherComputers()).isEmpty();
        assertThat(second.findMoved("fair").read().computer()).isEqualTo(new Uid(2));
        assertThat(second.find("fair").name()).isEqualTo("fair-2345");
        assertThat(onMachine("first").find("fair").read().computer()).isEqualTo(new Uid(1));

        first.delete();
        assertThat(second.find("fair").read().computer()).isEqualTo(new Uid(2));
    }

    @ParameterizedTest
    @CsvSource({
        "image, pc-2, true, true",
        "image, pc-1, true, false",
        "image, renamed, false, false",
        "image, '', true, false",
        "after-a-reboot, pc-1, false, true"
    })
    void shouldTellClonesOnANetworkDriveApartByTheirNames(
            String machine, String name, boolean shared, boolean another) {
        assertThat(new CopyOwner("image", "pc-1").isAnotherThan(new CopyOwner(machine, name), () -> shared))
                .isEqualTo(another);
    }

    @Test
    void shouldGiveAFolderOfAnEarlierVersionToTheMachineOfItsNode() throws IOException {
        EventFolder folder = saveFair(onMachine(""), 1);
        Files.delete(folder.path().resolve("owner.json"));
        NodeDataDirectory.open(
                        folder.nodeData(), new NodeDataDirectory.Start(null, new Uid(1), 1, "first", false, false))
                .close();

        assertThat(onMachine("first").find("Fair").path()).isEqualTo(folder.path());
        assertThat(onMachine("second").named("fair-2345")).isEmpty();
    }

    @Test
    void shouldLetOnlyTheOwnerReadAnEvent() throws IOException {
        assumeTrue(home.getFileSystem().supportedFileAttributeViews().contains("posix"), "no POSIX permissions");
        Path folder = save("fair-2345", "Fair").path();

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files).hasSize(4).allSatisfy(file -> assertThat(
                            PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .endsWith("------"));
        }
    }

    @Test
    void shouldFindAnEventByItsTitleUnlessTwoHaveIt() {
        save("fair-2345", "Fair");
        assertThat(events().find("FAIR").read().name()).isEqualTo("fair-2345");
        assertThatThrownBy(() -> events().find("../fair-2345")).hasMessageContaining("name one of 'Fair' (fair-2345)");

        save("fair-6789", "Fair");
        assertThatThrownBy(() -> events().find("Fair")).hasMessageContainingAll("Several", "fair-2345", "fair-6789");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"format\":2}", "{\"format\":1,\"name\":"})
    void shouldListTheOtherEventsAndKeepAnUnreadableFile(String content) throws IOException {
        save("fair-2345", "Fair");
        Path file = save("gala-2345", "Gala").path().resolve("event.json");
        Files.writeString(file, content);
        List<String> messages = new ArrayList<>();

        assertThat(events().all(messages::add)).extracting(SavedEvent::title).containsExactly("Fair");
        assertThat(messages).singleElement().asString().contains(file.toString(), "newest version");
        assertThat(file).hasContent(content);
    }

    @Test
    void shouldGiveCommandsTheEventsOptionsBeforeAnySetting() {
        EventFolder folder = save("fair-2345", "Fair");
        Settings settings = new Settings(
                Map.of("GAVEL_CLUSTER", "other"), Computer.Platform.LINUX, home.toString(), "sell", "--event=fair");
        Function<Object, Function<String, String>> defaults = command -> option ->
                settings.defaultValue(new CommandLine(command).getCommandSpec().findOption(option));

        assertThat(Stream.of("--cluster", "--bind", "--port", "--peer", "--passphrase-file", "--currency")
                        .map(defaults.apply(new SellCommand())))
                .containsExactly(
                        "fair-2345",
                        "loopback",
                        "4711",
                        "127.0.0.2",
                        folder.passphraseFile().toString(),
                        null);
        assertThat(defaults.apply(new CheckoutCommand()).apply("--currency")).isNull();
    }

    @Test
    void shouldGiveEventSetTheConnectionButNoValueThatWasNotTyped() {
        EventFolder folder = save("fair-2345", "Fair");
        CommandContext context = new CommandContext(null, null, false, Map.of(), null, null, null);
        CommandSpec set =
                EventCommands.group(context).getSubcommands().get("set").getCommandSpec();
        CommandSpec anyClient = new CommandLine(new ListCommand()).getCommandSpec();
        List<OptionSpec> values = set.options().stream()
                .filter(option -> anyClient.findOption(option.longestName()) == null)
                .toList();
        Map<String, String> variables = values.stream()
                .map(option -> "GAVEL_"
                        + Settings.name(option).toUpperCase(Locale.ROOT).replace('-', '_'))
                .collect(Collectors.toMap(name -> name, name -> "other"));

        Settings settings =
                new Settings(variables, Computer.Platform.LINUX, home.toString(), "event", "set", "--event=fair");

        assertThat(values)
                .isNotEmpty()
                .filteredOn(option -> settings.given(option) != null)
                .isEmpty();
        assertThat(settings.defaultValue(set.findOption("--passphrase-file")))
                .isEqualTo(folder.passphraseFile().toString());
    }

    private EventFolder saveWithCopies(String name) throws IOException {
        EventFolder folder = save(name, "Fair");
        Files.writeString(
                Files.createDirectories(folder.nodeData().resolve("node-1")).resolve("log"), "Ada Lovelace");
        return folder;
    }

    @Test
    void shouldReportTheCopiesOfAComputerThatHasLeftUntilTheyAreDeleted() throws IOException {
        EventFolder folder = saveWithCopies("fair-abcd");
        assertThat(LocalChecks.problems(folder)).doesNotContain(LocalChecks.OLD_COPIES);
        folder.write(folder.read().withRole(ComputerRole.DESK));
        assertThat(LocalChecks.problems(folder)).contains(LocalChecks.OLD_COPIES);

        folder.deleteCopies();

        assertThat(LocalChecks.problems(folder)).doesNotContain(LocalChecks.OLD_COPIES);
        assertThat(folder.path()).isDirectoryNotContaining("glob:**/nodes*");
        assertThat(folder.passphrase()).isEqualTo(WORDS);
    }

    @Test
    void shouldReportAnotherVersionOfAnEventUntilItsCopiesAreDeleted() throws IOException {
        EventFolder original = saveWithCopies("fair-abcd");
        EventFolder restored = saveWithCopies("fair-abcd.restored-wxyz");
        EventFolder unrelated = saveWithCopies("fair-wxyz");
        assertThat(List.of(original, restored))
                .allSatisfy(folder -> assertThat(LocalChecks.problems(folder)).contains(LocalChecks.OTHER_VERSION));
        assertThat(LocalChecks.problems(unrelated)).doesNotContain(LocalChecks.OTHER_VERSION);

        restored.deleteCopies();

        assertThat(LocalChecks.problems(original)).doesNotContain(LocalChecks.OTHER_VERSION);
    }

    @Test
    void shouldNameWslIfItCutsTheEventOff() throws IOException {
        EventFolder folder = save("fair-abcd", "Fair");
        String kernel = System.setProperty("os.version", "6.6.87.2-microsoft-standard-WSL2");
        try (FileChannel service = folder.openLock()) {
            assumeThat(Path.of("/sys/class/net/loopback0")).doesNotExist();
            service.lock();
            folder.report(new ServiceState(ServiceState.Phase.RUNNING, "lan", true, NodeProblem.NONE, false));
            assertThat(LocalChecks.problems(folder)).contains(Wsl.NAT.advice());
            assertThat(LocalChecks.notAdmitted()).contains(Wsl.NAT.advice()).doesNotContain("firewall");

            System.setProperty("os.version", "4.4.0-19041-Microsoft");
            assertThat(LocalChecks.problems(folder)).doesNotContain(Wsl.NAT.advice());
        } finally {
            System.setProperty("os.version", kernel);
        }
    }

    @Test
    void shouldSayWhyAComputerCannotBeRemoved() throws IOException {
        EventFolder folder = save("fair-abcd", "Fair");
        try (FileChannel service = folder.openLock()) {
            service.lock();
            folder.report(new ServiceState(ServiceState.Phase.RUNNING, "loopback", true, NodeProblem.NONE, true));

            assertThat(LocalChecks.problems(folder))
                    .contains(LocalChecks.PHOTOS_STUCK)
                    .doesNotContain(LocalChecks.EARLIER_VERSION);
        }
    }

    @Test
    void shouldNoticeThatAnEarlierVersionStillRunsTheEvent() throws IOException {
        EventFolder folder = save("fair-abcd", "Fair");
        Files.writeString(
                folder.path().resolve("service.json"),
                "{\"phase\":\"running\",\"bind\":\"loopback\",\"problem\":\"\"}");
        assertThat(folder.runsEarlierVersion()).isFalse();
        try (FileChannel service = folder.openLock()) {
            service.lock();

            assertThat(LocalChecks.problems(folder)).contains(LocalChecks.EARLIER_VERSION);
        }
    }

    @Test
    void shouldDeleteOneEventWholeEvenAfterAnInterruptedAttempt() throws IOException {
        EventFolder other = saveWithCopies("fair-wxyz");
        EventFolder folder = saveWithCopies("fair-abcd");
        Files.writeString(
                Files.createDirectory(folder.path().resolve("nodes.deleted")).resolve("log"), "Ada");
        Files.delete(folder.passphraseFile());

        events().find("fair-abcd").delete();

        assertThat(folder.path()).doesNotExist();
        assertThat(events().all(message -> {})).extracting(SavedEvent::name).containsExactly("fair-wxyz");
        assertThat(other.nodeData().resolve("node-1/log")).exists();
    }

    @Test
    void shouldTellARemovedComputerFromANewcomer() throws IOException {
        EventFolder folder = save("fair-2345", "Fair");
        Files.createDirectories(folder.nodeData());
        EventProfile without = EventProfile.NONE.with(
                new EventChange.PutComputer(new Uid(8), Computer.Platform.LINUX, List.of(new Uid(1)), Departure.NONE));
        EventProfile with = without.with(
                new EventChange.PutComputer(new Uid(7), Computer.Platform.LINUX, List.of(new Uid(2)), Departure.NONE));
        assertThat(Events.wasRemoved(folder, with)).isFalse();
        assertThat(Events.wasRemoved(folder, without)).isTrue();

        folder.write(folder.read().withRole(ComputerRole.JOINING));
        assertThat(Events.wasRemoved(folder, without)).as("a newcomer").isFalse();
    }
}
