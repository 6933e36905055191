package org.gavel.desktop;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.application.Platform;
import javafx.scene.control.Dialog;
import javafx.stage.Stage;
import org.gavel.protocol.election.Quorum;
import org.gavel.testing.SourceFolders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The window's house rules: who may know the toolkit, and who may call the FX thread. */
@Tag("ci")
class DesktopArchitectureTest {
    /** Every package, from the bottom up. A package may import only those before it. The last is the root package. */
    private static final List<String> LAYERS = List.of(
        "feed.steps", "feed", "model.election", "model.banner", "model.log", "model", "model.items", "model.story", "model.faults", "model.check", "model.phones",
        "model.preferences", "model.replay", "model.event",
        "ui", "ui.glossary", "export",
        "screens.bidform", "screens.ledger", "screens.phones", "screens.hosting", "screens.overview", "screens.sale",
        "screens.sale.clerk", "screens.sale.history", "screens.sale.lists", "screens.sale.lots", "screens.sale.projector", "screens.sale.results", "screens.sale.page",
        "screens.auctions", "screens.checkout",
        "screens.ring", "screens.election",
        "screens.power", "screens.steps", "screens.cluster", "screens.timeline", "screens.charts",
        "screens.settings", "screens.start", "screens.learn.lesson", "screens.learn",
        "shell.bars", "shell.help", "shell.snapshot", "shell", "launch", "");
    /** The sale and the bid form are parts of the Auctions screen. */
    private static final List<String> SCREENS = List.of("cluster", "auctions", "timeline", "charts", "settings", "learn", "checkout", "overview");

    private static final JavaClasses WINDOW = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("org.gavel.desktop");

    @Test
    void shouldKeepFeedsAndModelFreeOfTheToolkit() {
        noClasses().that().resideInAnyPackage("org.gavel.desktop.feed..", "org.gavel.desktop.model..", "org.gavel.desktop.screens.learn.lesson..")
            .should().dependOnClassesThat().resideInAnyPackage("javafx..", "org.controlsfx..", "atlantafx..", "org.kordamp..").check(WINDOW);
    }

    @Test
    void shouldAssignEveryPackageToALayer() {
        assertThat(WINDOW.stream().map(JavaClass::getPackageName).distinct())
            .containsExactlyInAnyOrderElementsOf(LAYERS.stream().map(DesktopArchitectureTest::qualified).toList());
    }

    @Test
    void shouldImportOneWay() {
        for (int layer = 0; layer < LAYERS.size() - 1; layer++) {
            String[] above = LAYERS.stream().skip(layer + 1L).map(DesktopArchitectureTest::qualified).toArray(String[]::new);
            noClasses().that().resideInAPackage(qualified(LAYERS.get(layer))).should().dependOnClassesThat().resideInAnyPackage(above).check(WINDOW);
        }
    }

    /** The exceptions are older classes and types of the Java client, which keep their names. */
    @Test
    void shouldNameEachClassOnceInAllModules() throws IOException {
        List<String> names = new ArrayList<>();
        for (Path sources : SourceFolders.of(Path.of(".."))) {
            try (Stream<Path> files = Files.walk(sources)) {
                files.map(file -> file.getFileName().toString()).filter(name -> name.matches("[A-Z].*\\.java")).forEach(names::add);
            }
        }
        assertThat(names.stream().filter(name -> names.indexOf(name) != names.lastIndexOf(name)).distinct())
            .containsExactlyInAnyOrder("Bidder.java", "Operation.java", "Recorder.java");
    }

    /** Words change, so a fact that code acts on needs a type. */
    @Test
    void shouldDecideNothingByASentence() throws IOException {
        Pattern search = Pattern.compile("\\b(sentence|why|reason|notice|result|trouble|details|headline|caption)(\\(\\))?\\)?\\s*\\.(contains|startsWith|endsWith|matches)\\(");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(search.matcher(Files.readString(file)).results().map(MatchResult::group)).as("%s", file).isEmpty();
            }
        }
    }

    @Test
    void shouldLeaveCountingVotesToTheAccount() {
        noClasses().should().dependOnClassesThat().belongToAnyOf(Quorum.class).check(WINDOW);
    }

    @Test
    void shouldKeepTheCommandLineOutOfModelsAndScreens() {
        noClasses().that().resideInAnyPackage(qualified("model.."), qualified("screens..")).should().dependOnClassesThat()
                .resideInAnyPackage("org.gavel.node.options", "picocli..").check(WINDOW);
    }

    @Test
    void shouldKeepTheSystemsClockFromModelsAndScreens() {
        String clocks = "java\\.lang\\.System\\.(nanoTime|currentTimeMillis)\\(.*|java\\.time\\.\\w+\\.(now|system\\w*|tick\\w+)\\(.*|.*\\.AppClock\\.SYSTEM"
                + "|java\\.lang\\.Thread\\.sleep\\(.*|.*\\.LockSupport\\.park\\w+\\(.*";
        noClasses().that().resideInAnyPackage(qualified("model.."), qualified("screens.."), qualified("ui.."), qualified("shell..")).should()
            .accessTargetWhere(DescribedPredicate.describe("the system's clock", access -> access.getTarget().getFullName().matches(clocks)
                && !access.getTarget().getFullName().startsWith("java.time.ZoneId."))).check(WINDOW);
        noClasses().should().dependOnClassesThat().areAssignableTo(Animation.class).because("JavaFX's animations follow the system's clock; use Motion").check(WINDOW);
    }

    @Test
    void shouldHaveNoCyclesBetweenPackages() {
        slices().matching("org.gavel.desktop.(**)").should().beFreeOfCycles().check(WINDOW);
    }

    @Test
    void shouldKeepScreensFromKnowingEachOther() {
        for (String one : SCREENS) {
            String[] others = SCREENS.stream().filter(other -> !other.equals(one)).map(other -> qualified("screens." + other + "..")).toArray(String[]::new);
            DescribedPredicate<JavaClass> forbidden = resideInAnyPackage(others);
            noClasses().that().resideInAPackage(qualified("screens." + one + "..")).should()
                .dependOnClassesThat(forbidden).check(WINDOW);
        }
    }

    private static String qualified(String layer) {
        return layer.isEmpty() ? "org.gavel.desktop" : "org.gavel.desktop." + layer;
    }

    @Test
    void shouldCallTheFxThreadFromThePumpAlone() {
        noClasses().that().doNotHaveFullyQualifiedName("org.gavel.desktop.shell.MainWindow").should().accessTargetWhere(
            com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner(com.tngtech.archunit.core.domain.JavaClass.Predicates.type(Platform.class))
                .and(com.tngtech.archunit.core.domain.JavaAccess.Predicates.target(
                    com.tngtech.archunit.core.domain.properties.HasName.Predicates.name("runLater")))).check(WINDOW);
    }

    /** A native window that closes during its own key event can crash the JVM on GTK; see {@code Overlays}. */
    @Test
    void shouldShowDialogsAsOverlays() {
        noClasses().should().dependOnClassesThat().areAssignableTo(Dialog.class).check(WINDOW);
        noClasses().that().doNotHaveSimpleName("Start").and().doNotHaveSimpleName("ProjectorWindow").should()
            .callConstructorWhere(targetOwner(assignableTo(Stage.class))).check(WINDOW);
        noClasses().should().callMethodWhere(target(nameMatching("showAndWait|enterNestedEventLoop"))).check(WINDOW);
    }

    /** A chooser waits for the user, so it must go through {@code Desk.choose}, which keeps it out of the pump's ticks. */
    @Test
    void shouldOpenFileChoosersInOnePlace() {
        noClasses().that().doNotHaveSimpleName("SystemChooser").should()
            .callMethodWhere(target(nameMatching("show(Open|OpenMultiple|Save|Print|PageSetup)?Dialog"))).check(WINDOW);
    }

    @Test
    void shouldLeaveTheLauncherOutsideTheToolkitsClasses() {
        classes().that().haveSimpleName("GavelDesktop").should().notBeAssignableTo(javafx.application.Application.class).check(WINDOW);
    }

    /** Windows refuses a rename or a deletion while a virus scanner has the file open, and only FileNames retries. */
    @Test
    void shouldRenameAndDeleteFilesThroughFileNames() {
        noClasses().should().callMethod(Files.class, "move", Path.class, Path.class, CopyOption[].class)
            .orShould().callMethod(Files.class, "delete", Path.class).orShould().callMethod(Files.class, "deleteIfExists", Path.class).check(WINDOW);
    }
}
