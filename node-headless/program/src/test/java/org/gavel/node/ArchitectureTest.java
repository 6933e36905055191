package org.gavel.node;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.election.Quorum;
import org.gavel.testing.SourceFolders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tree keeps its own house (docs/internals/architecture.md): imports run one way, and nothing below {@code Host} touches the machine. */
@Tag("ci")
class ArchitectureTest {
    private static final String PROTOCOL = "org.gavel.protocol.";
    /** Lower ones know nothing of those behind them. */
    private static final List<String> ROOMS = List.of("text", "identity", "wire", "seal", "host", "link", "multicast", "discovery", "heartbeat", "ring",
            "election", "replication", "context", "membership", "api", "money", "notation", "messages", "auction", "ledger", "web", "client", "monitor", "explain");
    private static final Path PROJECT = Path.of("../..");
    private static final String TRACE_EVENT = PROTOCOL + "trace.TraceEvent";
    private static final Set<String> TRACE_EVENT_PARTS = Set.of(TRACE_EVENT, PROTOCOL + "trace.TraceKind", PROTOCOL + "trace.TraceSource", PROTOCOL + "trace.TraceProtocol");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("org.gavel");

    /** Every protocol and every part of a node that runs on the simulated host as well as on the real one. */
    private static final DescribedPredicate<JavaClass> BELOW_HOST =
            resideInAnyPackage("org.gavel.protocol..", "org.gavel.node.server..", "org.gavel.node.client.event..")
                    .and(DescribedPredicate.not(resideInAnyPackage("org.gavel.protocol.host.udp..", "org.gavel.protocol.host.disk..", "org.gavel.protocol.host.simulation..")))
                    .as("classes below Host");

    private static DescribedPredicate<JavaClass> named(String description, Set<String> names) {
        return describe(description, c -> names.contains(c.getName()));
    }

    @Test
    void shouldFindTheClassesThatItJudges() {
        assertThat(CLASSES.contain("org.gavel.protocol.wire.Message")).isTrue();
        assertThat(CLASSES.contain("org.gavel.protocol.replication.StateMachine")).isTrue();
        assertThat(CLASSES.stream().filter(BELOW_HOST).count()).isGreaterThan(50);
    }

    @Test
    void shouldLetImportsRunUpwardsBetweenProtocols() {
        for (int i = 0; i < ROOMS.size(); i++) {
            String[] above = ROOMS.subList(i + 1, ROOMS.size()).stream().map(room -> PROTOCOL + room + "..").toArray(String[]::new);
            if (above.length > 0) {
                noClasses().that().resideInAPackage(PROTOCOL + ROOMS.get(i) + "..").should()
                        .dependOnClassesThat(resideInAnyPackage(above).and(DescribedPredicate.not(named("TraceEvent", TRACE_EVENT_PARTS))))
                        .allowEmptyShould(true).because("imports run upwards: " + ROOMS).check(CLASSES);
            }
        }
    }

    @Test
    void shouldLetTraceEventKnowNothingButIdentityAndItsValues() {
        noClasses().that().haveFullyQualifiedName(TRACE_EVENT).should()
                .dependOnClassesThat(resideInAnyPackage("org.gavel..").and(DescribedPredicate.not(resideInAnyPackage(PROTOCOL + "identity")))
                        .and(DescribedPredicate.not(describe("its values", c -> c.getName().matches(PROTOCOL + "wire.(Finding|FailureCause|Worded|ElectionRecord.*|Succession)"))))
                        .and(DescribedPredicate.not(describe("itself", c -> c.getName().startsWith(TRACE_EVENT) || TRACE_EVENT_PARTS.contains(c.getName())))))
                .because("it, its kind and its source are the only classes of trace that lower layers use").check(CLASSES);
    }

    @Test
    void shouldHaveNoCyclesBetweenProtocols() {
        slices().matching("org.gavel.protocol.client.(*)").should().beFreeOfCycles().check(CLASSES);
        slices().matching("org.gavel.protocol.auction.(*)").should().beFreeOfCycles().check(CLASSES);
        noClasses().that().resideInAPackage(PROTOCOL + "auction").should().dependOnClassesThat(resideInAnyPackage(PROTOCOL + "auction.*")
                .and(DescribedPredicate.not(resideInAnyPackage(PROTOCOL + "auction.codec")))).check(CLASSES);
        slices().matching("org.gavel.protocol.(*)..").should().beFreeOfCycles()
                .ignoreDependency(DescribedPredicate.alwaysTrue(), named("TraceEvent", TRACE_EVENT_PARTS)).check(CLASSES);
    }

    /** The sources are read, because the compiler inlines constants and so hides an import that serves only one. */
    @Test
    void shouldKeepTheClientsPartsFromKnowingTheClassesThatAssembleThem() throws IOException {
        Pattern entryPoint = Pattern.compile("import (static )?org\\.gavel\\.protocol\\.client\\.AuctionClient\\b");
        try (Stream<Path> files = Files.walk(PROJECT.resolve("shared-protocol/client/src/main/java/org/gavel/protocol/client"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readAllLines(file)).as("%s", file).noneMatch(entryPoint.asPredicate());
            }
        }
        noClasses().that().resideInAPackage(PROTOCOL + "client..").and().haveNameNotMatching(".*\\.AuctionClient(\\$.*)?").should()
                .dependOnClassesThat().haveSimpleName("AuctionClient").check(CLASSES);
    }

    /** Every package is a slice of its own, so that nesting hides no cycle. */
    @Test
    void shouldHaveNoCyclesBetweenTheNodesPackages() {
        slices().matching("org.gavel.node.(**)").should().beFreeOfCycles().check(CLASSES);
        slices().matching("org.gavel.node.(*)..").should().beFreeOfCycles().check(CLASSES);
    }

    /** The consensus core is the same for labs and hosted events, and must not be able to tell them apart. */
    @Test
    void shouldKeepEventsOutOfReplication() throws IOException {
        Pattern policy = Pattern.compile("(?i)\\b(an|hosted|the) events?\\b(?!.loop)|\\blabs?\\b|fixedVoters|MembershipPolicy");
        try (Stream<Path> files = Files.list(PROJECT.resolve("shared-protocol/stack/src/main/java/org/gavel/protocol/replication"))) {
            for (Path file : files.toList()) {
                assertThat(Files.readAllLines(file)).as("%s", file).noneMatch(policy.asPredicate());
            }
        }
        assertThat(sourcesWith(".fixedVoters()")).as("NodeSettings alone chooses the policy").isEmpty();
    }

    @Test
    void shouldLeaveCountingVotesToTheAccount() {
        noClasses().that().resideInAnyPackage("..client..", "..server.api..", "..cli..").should().dependOnClassesThat().belongToAnyOf(Quorum.class).check(CLASSES);
    }

    @Test
    void shouldParseANoticeOnlyForOldRecordings() throws IOException {
        for (String test : List.of("startsWith", "contains", "endsWith", "matches")) {
            for (String parsing : List.of("notice()." + test, test + "(\"paused", test + "(\"read-only")) {
                assertThat(sourcesWith(parsing)).as(parsing).isSubsetOf("EarlierEvents.java");
            }
        }
    }

    @Test
    void shouldTouchNoThreadSocketFileOrLoggerBelowHost() {
        noClasses().that(BELOW_HOST).should().dependOnClassesThat().resideInAnyPackage("java.net..", "java.nio.channels..", "java.nio.file..",
                "java.util.concurrent.locks..", "org.slf4j..", "java.util.logging..", "ch.qos.logback..").check(CLASSES);
        noClasses().that(BELOW_HOST).should().dependOnClassesThat(describe("files and threads",
                c -> c.getName().startsWith("java.io.File") || c.getName().equals("java.io.RandomAccessFile")
                        || c.isAssignableTo(Thread.class) || c.isAssignableTo(java.util.concurrent.Executor.class)
                        || c.getName().equals("java.util.Timer"))).check(CLASSES);
    }

    @Test
    void shouldDrawNoRandomNumbersOfItsOwnBelowHost() {
        noClasses().that(BELOW_HOST).should().dependOnClassesThat(named("random generators", Set.of("java.util.Random",
                "java.security.SecureRandom", "java.util.SplittableRandom", "java.util.concurrent.ThreadLocalRandom",
                "java.util.random.RandomGenerator"))).check(CLASSES);
        noClasses().that(BELOW_HOST).should().callMethodWhere(describe("Math.random or UUID.randomUUID",
                call -> calls(call.getTarget(), "java.lang.Math", "random") || calls(call.getTarget(), "java.util.UUID", "randomUUID")))
                .check(CLASSES);
    }

    @Test
    void shouldReadNoClockBelowHost() {
        noClasses().that(BELOW_HOST).should().callMethodWhere(describe("the system's clocks",
                call -> calls(call.getTarget(), "java.lang.System", "currentTimeMillis") || calls(call.getTarget(), "java.lang.System", "nanoTime")
                        || call.getTarget().getName().equals("now") && call.getTargetOwner().getPackageName().equals("java.time")))
                .check(CLASSES);
        noClasses().that(BELOW_HOST).should().dependOnClassesThat().haveFullyQualifiedName("java.time.Clock").check(CLASSES);
    }

    /** Broken rules are for simulations: a node, or whatever reaches a real one, must not know of them. */
    @Test
    void shouldKeepBrokenRulesAwayFromNodes() {
        noClasses().that().resideOutsideOfPackages("org.gavel.node.verification.mutation..", "org.gavel.desktop..").and().doNotHaveSimpleName("BreakRuleCommand").should()
                .dependOnClassesThat().resideInAPackage("org.gavel.node.verification.mutation..").because("'break-rule' alone shows them").check(CLASSES.that(
                        describe("but for the list of commands", c -> !c.getSimpleName().equals("GavelNode"))));
        noClasses().that().resideInAPackage("org.gavel.node.verification.mutation..").should().dependOnClassesThat()
                .resideInAnyPackage("org.gavel.protocol.host.udp..", "org.gavel.protocol.host.disk..").check(CLASSES);
    }

    /** Some locales write other digits and another point. */
    @Test
    void shouldWriteNumbersInOneWayUnderEveryLocale() {
        noClasses().should().callMethod(String.class, "format", String.class, Object[].class).orShould().callMethod(String.class, "formatted", Object[].class)
                .because("the default locale decides how these write digits; give them Locale.ROOT").check(CLASSES);
    }

    private static boolean calls(AccessTarget target, String owner, String name) {
        return target.getOwner().getName().equals(owner) && target.getName().equals(name);
    }

    @Test
    void shouldDescribeEveryPackage() throws IOException {
        List<String> silent = new ArrayList<>();
        for (Path root : SourceFolders.of(PROJECT)) {
            for (Path folder : foldersWithClasses(root)) {
                if (!Files.isRegularFile(folder.resolve("package-info.java"))) {
                    silent.add(root.relativize(folder).toString());
                }
            }
        }
        assertThat(silent).as("packages without package-info.java").isEmpty();
    }

    /** The exceptions lie below the enum's layer, or need the system's exact name. */
    @Test
    void shouldAskOneEnumForTheOperatingSystem() throws IOException {
        assertThat(sourcesWith("\"os.name\"")).containsExactlyInAnyOrder("Computer.java", "Sockets.java", "Machine.java", "Natives.java");
    }

    /** The other three start programs of the operating system. */
    @Test
    void shouldBuildEveryJvmInTheLauncher() throws IOException {
        assertThat(sourcesWith("new ProcessBuilder(")).containsExactlyInAnyOrder("JvmLauncher.java", "Browser.java", "InteractiveCheck.java", "StayAwake.java");
    }

    private static List<String> sourcesWith(String text) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path root : SourceFolders.of(PROJECT)) {
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
                    if (Files.readString(file).contains(text)) {
                        names.add(file.getFileName().toString());
                    }
                }
            }
        }
        return names;
    }

    private static Set<Path> foldersWithClasses(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(f -> f.toString().endsWith(".java") && !f.endsWith("package-info.java")).map(Path::getParent)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    /**
     * Windows refuses a rename or a deletion while a virus scanner has the file open, and only FileNames retries. The launcher's cache is exempt: it must
     * load no further class once its jar may have been replaced, and a later start removes what it leaves behind.
     */
    @Test
    void shouldRenameAndDeleteFilesInOnePlace() {
        noClasses().that().haveNameNotMatching(".*\\.(FileNames|Fsync|CachedCopy|LockedFolder)").should()
                .callMethodWhere(describe("Files.move, delete or deleteIfExists",
                        call -> Set.of("move", "delete", "deleteIfExists").stream().anyMatch(name -> calls(call.getTarget(), "java.nio.file.Files", name))))
                .check(CLASSES);
    }
}
