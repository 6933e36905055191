package org.gavel.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.gavel.desktop.feed.FeedSettings;
import org.gavel.desktop.feed.FoundCluster;
import org.gavel.desktop.feed.Market;
import org.gavel.desktop.model.event.LocalNetwork;
import org.gavel.desktop.screens.hosting.BackupDialogs;
import org.gavel.desktop.screens.hosting.EndingDialogs;
import org.gavel.desktop.screens.hosting.HostingDialogs;
import org.gavel.desktop.screens.overview.OverviewScreen;
import org.gavel.desktop.testing.CssWarnings;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.FakeFeed;
import org.gavel.desktop.testing.FakeLedger;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.desktop.testing.TestWindow;
import org.gavel.desktop.testing.VirtualTime;
import org.gavel.desktop.ui.Ids;
import org.gavel.desktop.ui.ScreenId;
import org.gavel.desktop.ui.Visibility;
import org.gavel.node.client.event.ComputerState;
import org.gavel.node.client.event.NextStep;
import org.gavel.node.client.event.PhotoCopies;
import org.gavel.node.client.event.Protection;
import org.gavel.node.client.event.StrayCopies;
import org.gavel.node.event.Comparison;
import org.gavel.node.event.EventSentences;
import org.gavel.node.event.LocalChecks;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.wire.ClusterListing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/** Hosts, joins and runs an event in a window whose events and cluster are faked. */
@Tag("release")
class EventWindowTest {
    private final FakeEvent event = new FakeEvent();
    private final FxRobot robot = new FxRobot();
    private final TestWindow window =
            TestWindow.open(FakeFeed.ringOf(0), FakeEvent.SETTINGS, event, TestWindow.preferences(), false, 1_366, 768);
    private final MainWindow app = window.window();

    @AfterEach
    void close() {
        window.close();
    }

    /** Waits while the event's clock runs. */
    private void await(String what, Callable<Boolean> condition) {
        TestWindow.await(what, () -> {
            event.pass();
            return condition.call();
        });
    }

    /** Returns the texts on show within the nodes that match. It must be called on the JavaFX thread. */
    private List<String> texts(String selector) {
        app.scene().getRoot().applyCss();
        return app.scene().getRoot().lookupAll(selector).stream()
                .flatMap(node -> node.lookupAll("*").stream())
                .filter(node -> node instanceof Labeled && Visibility.isVisible(node))
                .map(node -> Objects.toString(((Labeled) node).getText(), "")
                        .replaceAll("\\p{Cf}", "")
                        .replace('\n', ' '))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private void awaitText(String selector, String text) {
        await(selector + " shows " + text, () -> texts(selector).contains(text));
    }

    private void awaitPart(String selector, String part) {
        await(selector + " shows " + part, () -> texts(selector).stream().anyMatch(text -> text.contains(part)));
    }

    private void press(String id) {
        await(
                id,
                () -> !texts("#" + id).isEmpty() && !window.find(id, Node.class).isDisabled());
        TestWindow.run(window.find(id, ButtonBase.class)::fire);
    }

    private void type(String id, String text) {
        await(id, () -> window.find(id, TextField.class) != null);
        TestWindow.run(() -> window.find(id, TextField.class).setText(text));
    }

    private void open(ScreenId screen) {
        TestWindow.run(() -> app.open(screen));
    }

    private void openEvent() {
        TestWindow.run(() -> app.openEvent(event.remember(true, "lan")));
        awaitOverview();
    }

    private void awaitOverview() {
        awaitText("#overview-protection", "Protected: any one computer may fail");
        awaitText("#overview-computers", "Desk 3");
    }

    private List<String> rail() {
        return TestWindow.call(() -> texts(".rail-button"));
    }

    @Test
    void shouldShowTheCopyingOfPhotosAndOfferToRemoveAComputerThatStaysAway() {
        openEvent();
        event.report(new Protection(Protection.Kind.COPYING, List.of(), false, new PhotoCopies(46, 100)));
        awaitText("#overview-protection", "Not protected yet: 46 of 100 photos copied");
        assertThat(TestWindow.call(
                        () -> window.find("overview-copying", ProgressBar.class).getProgress()))
                .isEqualTo(0.46);

        event.states.put(event.desk2().id(), ComputerState.OFF);
        awaitText("#overview-remove-" + event.desk2().id(), "Not coming back? Remove it…");
    }

    @Test
    void shouldShowLoadingInsteadOfAnEmptyEventUntilTheEventAnswers() {
        openEvent();
        event.answerWith(Market.NONE);
        awaitText("#ready-head", "Loading…");
        awaitText(".sales-card", "Loading…");
        assertThat(TestWindow.call(() -> texts(".gavel")))
                .noneMatch(text -> text.matches("No sales yet.*|.*steps done|Bidding not started|€0.*|0 .*"));
        for (ScreenId screen : List.of(ScreenId.AUCTIONS, ScreenId.GUESTS, ScreenId.CHECKOUT)) {
            open(screen);
            awaitText("#event-loading", "Loading…");
        }

        event.answerWith(event.market());

        await("the checkout", () -> texts("#event-loading").isEmpty());
    }

    @Test
    void shouldWarnOnEveryScreenThatTheAnswerHadNoQuorum() {
        String doubt = "The cluster is read-only, so what was entered last may be missing.";
        openEvent();
        ClusterStatus status =
                aStatus("").viewId("1").nodes(null).auctions(null).doubt(doubt).build();
        event.answerWith(new Market(event.market().list(), status, 1, ""));

        for (ScreenId screen : List.of(ScreenId.OVERVIEW, ScreenId.AUCTIONS, ScreenId.GUESTS, ScreenId.CHECKOUT)) {
            open(screen);
            awaitText("#" + Ids.BANNERS, doubt);
        }
    }

    @Test
    void shouldCallNeitherABillNorTheTotalFinalWithoutAQuorum() {
        FakeLedger books = event.books;
        books.append(books.ledger().changes().name(17, "Ada"), "");
        Guest ada = books.ledger().guest("17");
        books.append(books.ledger().changes().charge(ada, "Donation", 80_00, "€"), "");
        books.append(books.ledger().changes().pay(ada, PaymentMethod.CASH), "");
        books.loseQuorum();
        openEvent();
        awaitText(".gavel", "raised; may be incomplete");

        open(ScreenId.CHECKOUT);
        type("checkout-search", "17");

        awaitText(".gavel", "This bill may be incomplete");
        awaitText(".gavel", "The bills may be incomplete");
        awaitText(".gavel", "No unpaid bill is known.");
    }

    @Test
    void shouldShowTheFiveWordsBeforeDeletingAnEvent() {
        openEvent();
        choose("event-delete-item");

        awaitText("#delete-event", EventSentences.keepPassphrase());
        awaitText("#delete-event-words", FakeEvent.WORDS);
    }

    @Test
    void shouldOfferAChoiceOnceTheComputerHasTwoNetworks() {
        openEvent();
        assertThat(TestWindow.call(() -> texts("#overview-network"))).isEmpty();

        event.connectTo(new LocalNetwork("wlan0", "Wi-Fi (10.88.0.2)"), new LocalNetwork("eth0", "Cable (10.77.0.2)"));
        awaitText("#overview-network", "Automatic");
        press("overview-network");
        press("event-network-eth0");
        press(Ids.yes("event-network"));

        await("the move", () -> event.calls.contains("move " + FakeEvent.NAME + " to eth0"));
    }

    @Test
    void shouldMoveTheClosingTimeFromTheOverviewAndHideACancelledSale() {
        SampleSale silent =
                SampleSale.waiting("silent", 2, SampleSale.ME).open(1).open(2);
        event.put("silent-1", "Silent sale", silent);
        openEvent();
        await("the closing time", () -> texts("#overview-sales").stream()
                .anyMatch(text -> text.startsWith("Closes at ")));
        press("overview-closes-silent-1");
        await("the dialog", () -> !texts("#sale-closes").isEmpty());
        TestWindow.run(() -> ((TextField) app.scene().lookup("#sale-closes .text-field"))
                .setText(VirtualTime.clock().today().plusDays(2) + " 21:30"));
        press(Ids.yes("sale-closes"));
        await("the command", () -> event.calls.contains("silent-1 CLOSES"));

        event.books.append(new Change.Cancellation("silent-1"), "");
        event.put(
                "silent-1",
                "Silent sale",
                silent.end(1, "withdrawn").end(2, "withdrawn").state("finished"));
        await("no sale", () -> !texts("#overview-sales").contains("Silent sale"));
    }

    @Test
    void shouldListARememberedEventOnlyUnderThisComputerAndResumeItWithOneKey() {
        event.announce();
        event.inReach.add(new FoundCluster(new ClusterListing("lab", 6, 3, false, true, null), "lan"));
        event.remember(false, "lan");
        TestWindow.run(app::startWithChoice);
        awaitText("#start-computer", "Resume");
        awaitText("#start-network", "lab");
        assertThat(TestWindow.call(() -> texts("#start-network"))).doesNotContain(FakeEvent.TITLE);
        assertThat(TestWindow.call(() -> texts("#start-computer")))
                .contains(FakeEvent.TITLE)
                .anyMatch(text -> text.startsWith("Event · Stopped · Last used on 1"));

        robot.type(KeyCode.R);

        awaitOverview();
        assertThat(event.calls).containsExactly("resume " + FakeEvent.NAME);
        assertThat(event.opened)
                .extracting(FeedSettings::cluster, FeedSettings::bind)
                .containsExactly(tuple(FakeEvent.NAME, "lan"));
    }

    @Test
    void shouldKeepTheInputWhenHostingFailsAndOpenTheEventOnceItRuns() {
        CompletableFuture<Void> start = new CompletableFuture<>();
        event.startWith(start);
        TestWindow.run(app::startWithChoice);
        press("start-host");
        press(Ids.yes(HostingDialogs.HOST));
        assertThat(TestWindow.call(() -> texts("#host-event-message").get(0))).startsWith("Give the event a title");
        type("host-event-title", FakeEvent.TITLE);
        type("host-event-currency", "€");
        type("host-event-name", "Kim");
        press(Ids.yes(HostingDialogs.HOST));
        awaitText("#host-event", "Please wait…");
        press(Ids.yes(HostingDialogs.HOST));

        start.completeExceptionally(new IllegalStateException("The disk is full."));
        awaitText("#host-event-message", "The disk is full.");
        assertThat(event.calls).containsExactly("create Spring auction in € on lan");

        event.startWith(CompletableFuture.completedFuture(null));
        press(Ids.yes(HostingDialogs.HOST));
        awaitOverview();
        assertThat(event.calls).hasSize(2).containsOnly("create Spring auction in € on lan");
        awaitText("#event-bar", "Kim");
    }

    @Test
    void shouldJoinAsADeskAfterAMisspeltWordIsCorrected() {
        event.announce();
        TestWindow.run(app::startWithChoice);
        awaitText("#start-network", "Event · 2 computers · You need its five words to join");
        robot.type(KeyCode.J);
        type("join-event-words", "amber kite lemon otterr wire");
        press("join-event-desk");
        press(Ids.yes(HostingDialogs.JOIN));
        assertThat(TestWindow.call(() -> texts("#join-event-message").get(0))).endsWith("did you mean 'otter'?");
        assertThat(event.calls).isEmpty();

        type("join-event-words", FakeEvent.WORDS);
        press(Ids.yes(HostingDialogs.JOIN));

        awaitOverview();
        assertThat(event.calls).containsExactly("join " + FakeEvent.NAME + " as a desk with " + FakeEvent.WORDS);
    }

    @Test
    void shouldListAnOrganisersKeysOutsideTheTechnicalView() {
        openEvent();
        TestWindow.run(app::help);
        assertThat(TestWindow.call(() -> texts("#" + Ids.HELP_SHEET)))
                .contains("Add a sale", "Going once", "Paid cash")
                .noneMatch(text -> text.matches("(?i).*(node|ring|election|cluster|glossary).*"));
        robot.type(KeyCode.ESCAPE);

        open(ScreenId.CLUSTER);
        TestWindow.run(app::help);
        awaitText("#" + Ids.HELP_SHEET, "Inspect the node");
    }

    @Test
    void shouldGiveEachWorkspaceItsOwnRail() {
        assertThat(rail())
                .containsExactlyInAnyOrder("Cluster", "Auctions", "Timeline", "Charts", "Learn", "Preferences");
        openEvent();
        assertThat(rail())
                .containsExactlyInAnyOrder("Overview", "Sales", "Guests", "Checkout", "Technical view", "Preferences");
        press(Ids.rail(ScreenId.CLUSTER));
        assertThat(rail())
                .containsExactlyInAnyOrder("Back to the event", "Cluster", "Timeline", "Charts", "Preferences");

        TestWindow.run(app.feeds()::startDemo);
        awaitText(".rail-button", "Learn");
        assertThat(event.opened.get(1).cluster()).isNotEqualTo(FakeEvent.NAME);
        assertThat(rail()).doesNotContain("Checkout");
        event.put("live-1", "Live sale", SampleSale.waiting("live", 2, SampleSale.ME));
        awaitText(".rail-button", "Checkout");
    }

    @Test
    void shouldSayOnEveryScreenWhatIsWrongWithoutTechnicalTerms() {
        try (CssWarnings warnings = new CssWarnings()) {
            openEvent();
            event.report(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED));
            awaitText("#overview-protection", "Desk 2 is off or unreachable: bidding is paused");
            for (ScreenId screen : List.of(ScreenId.AUCTIONS, ScreenId.GUESTS, ScreenId.CHECKOUT, ScreenId.OVERVIEW)) {
                open(screen);
                assertThat(TestWindow.call(() -> texts(".gavel")))
                        .anyMatch(text -> text.startsWith("Desk 2 is off"))
                        .noneMatch(text -> text.matches("(?is).*\\b(nodes?|cluster|quorum|ring|port|passphrase)\\b.*")
                                || text.contains(FakeEvent.WORDS));
            }
            press("overview-reveal");
            awaitText("#overview-words", FakeEvent.WORDS);
            assertThat(warnings.all()).isEmpty();
        }
    }

    @Test
    void shouldFollowTheServiceToAnotherNetwork() {
        openEvent();
        event.remember(true, "loopback");
        await("a new connection", () -> event.opened.size() == 2);
        assertThat(event.opened.get(1).bind()).isEqualTo("loopback");
        awaitOverview();
    }

    @Test
    void shouldStopTheEventAndOfferToResumeIt() {
        openEvent();
        TestWindow.run(() ->
                window.find("event-menu", MenuButton.class).getItems().get(3).fire());
        press(Ids.yes(HostingDialogs.STOP));
        awaitText("#start-computer", "Resume");
        press("start-back");
        press("overview-resume");
        await("the event runs", () -> texts("#overview-stopped").isEmpty());
        assertThat(event.calls).containsExactly("stop " + FakeEvent.NAME, "resume " + FakeEvent.NAME);
    }

    @Test
    void shouldStartASaleFromADroppedListAndExplainALackOfComputers(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(folder.resolve("lots.csv"), "Lot,Title,Start price\n1,Clock,10\n");
        event.put("silent-1", "Silent sale", SampleSale.waiting("silent", 3, SampleSale.ME));
        openEvent();
        awaitText("#bidding-chip", "Bidding open");

        TestWindow.run(() -> ((OverviewScreen) app.front()).drop(List.of(list)));
        type(Ids.Sale.FORM_TITLE, "Live sale");
        press("sale-form-open");

        awaitText(
                "#sale-form-message",
                "A part of Gavel is not running at the moment. Check the Overview, and try again.");
        assertThat(TestWindow.call(
                        () -> window.find("sale-form-currency", TextField.class).getText()))
                .isEqualTo("€");
        assertThat(TestWindow.call(() -> texts("#sale-form"))).doesNotContain("Try an example");
    }

    @Test
    void shouldBecomeTheClerkToStartASaleThatAnotherComputerPrepared() {
        event.put(
                "silent-1",
                "Silent sale",
                SampleSale.waiting("silent", 3, SampleSale.NOA).state("prepared"));
        openEvent();
        press("ready-bidding");
        assertThat(event.calls).isEmpty();
        press("start-bidding-1");
        await("both commands", () -> event.calls.size() == 2);
        assertThat(event.calls).containsExactly("silent-1 " + SaleAction.CLERK, "silent-1 " + SaleAction.BEGIN);
    }

    private void choose(String item) {
        TestWindow.run(() -> window.find("event-menu", MenuButton.class).getItems().stream()
                .filter(one -> item.equals(one.getId()))
                .findFirst()
                .orElseThrow()
                .fire());
    }

    @Test
    void shouldFollowTheEveningAndStillOfferThePreparation() {
        event.put("silent-1", "Silent sale", SampleSale.waiting("silent", 3, SampleSale.ME));
        openEvent();
        awaitText("#ready-selling-detail", "Bidding is open");
        awaitText("#ready-head", "The evening");

        press("ready-other");

        awaitText("#ready-computers-detail", "3 computers are connected");
    }

    @Test
    void shouldEraseTheNamesNameAMissedComputerAndDropTheNamesFromTheScreens() {
        event.books.append(event.books.ledger().changes().name(1, "Ada"), "");
        openEvent();
        choose("event-erase-item");
        awaitText("#erase-names-save", "Save the results first…");
        awaitPart(".gavel", "All phones are signed out. This cannot be undone.");
        press(Ids.yes(EndingDialogs.ERASE));
        await("the outcome", () -> texts(".gavel").stream()
                .anyMatch(text -> text.startsWith("Gavel did not reach Desk 2.") && text.contains("signed out")));
        awaitText(".gavel", "The names are not erased everywhere");

        TestWindow.run(() -> event.books.append(event.books.ledger().changes().name(1, "Guest A"), ""));

        await("a new connection", () -> event.opened.size() == 2);
        assertThat(event.calls).containsExactly("erase " + FakeEvent.NAME);
    }

    @Test
    void shouldTickTheErasureOnlyAfterEveryComputerHasConfirmedIt() {
        event.put(
                "silent-1",
                "Silent sale",
                SampleSale.waiting("silent", 1, SampleSale.ME)
                        .end(1, "withdrawn")
                        .state("finished"));
        event.books.append(event.books.ledger().changes().name(1, "Ada"), "");
        openEvent();
        event.eraseWith(() -> {
            throw new IllegalStateException("The answer was lost.");
        });
        eraseFromTheOverview();
        TestWindow.run(() -> event.books.append(event.books.ledger().changes().name(1, "Guest A"), ""));
        await("a new connection", () -> event.opened.size() == 2);
        awaitPart("#ready-erase-detail", "Desk 2 and Desk 3 may still have them");

        event.eraseWith(() -> new StrayCopies(List.of(event.desk2()), List.of()));
        eraseFromTheOverview();
        awaitText("#ready-erase-detail", "Desk 2 may still have them");

        event.eraseWith(() -> new StrayCopies(List.of(), List.of()));
        eraseFromTheOverview();
        awaitText("#ready-erase-detail", "The bills name no guest");
    }

    private void eraseFromTheOverview() {
        press("ready-erase");
        press(Ids.yes(EndingDialogs.ERASE));
    }

    @Test
    void shouldDropThePassphraseOfADeletedEvent() {
        openEvent();
        choose("event-delete-item");
        await("the warning", () -> texts("#delete-event").stream()
                .anyMatch(text -> text.contains("also on Desk 2 and Desk 3")));

        press(Ids.yes(EndingDialogs.DELETE));

        awaitText(".gavel", "Host an event");
        assertThat(event.opened.get(1).words()).isNull();
        assertThat(TestWindow.call(app::event)).isEmpty();
    }

    @Test
    void shouldDeleteAStoppedEventFromTheStartScreen() {
        event.remember(false, "lan");
        TestWindow.run(app::findClusters);
        awaitText("#start-computer", "Resume");

        TestWindow.run(window.find("start-delete-" + FakeEvent.NAME, ButtonBase.class)::fire);
        awaitText("#delete-event", "To save the results first, resume the event.");
        assertThat(texts("#delete-event")).anyMatch(text -> text.contains("it may pause there"));
        press(Ids.yes(EndingDialogs.DELETE));

        await("the deletion", event.remembered::isEmpty);
        assertThat(event.calls).containsExactly("delete " + FakeEvent.NAME);
    }

    @Test
    void shouldOfferToContinueAPausedEventAndThenToSaveABackup() {
        openEvent();
        event.pause(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED), ComputerState.OFF, NextStep.GIVE_UP);
        awaitText("#overview-computers", "Not connected");
        awaitText("#overview-next-step", "It will not come back…");
        press("overview-next-step");
        awaitText("#continue-event", "Continue without Desk 2?");
        press(Ids.no("continue-event"));
        assertThat(event.continuation.confirmed).isEmpty();

        press("overview-next-step");
        press(Ids.yes("continue-event"));
        awaitText("#continue-progress", "Please wait…");
        await("the request", () -> !event.continuation.confirmed.isEmpty());
        event.continuation.finish();
        awaitPart("#continue-outcome", "Desk 2 was removed. The event continues.");
        press(Ids.yes("continue-outcome"));
        press(Ids.yes(BackupDialogs.SAVE));

        await("the backup", () -> event.calls.stream().anyMatch(call -> call.startsWith("back up")));
        assertThat(event.continuation.confirmed)
                .extracting(request -> request.copies().get(0).computer())
                .containsExactly(new Uid(1).toString());
    }

    @Test
    void shouldSaySoIfTheEventRunsAgainBeforeTheButtonIsPressed() {
        openEvent();
        event.pause(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED), ComputerState.OFF, NextStep.GIVE_UP);
        event.continuation.finish();

        press("overview-next-step");

        awaitPart(".toast", "The event is not paused");
    }

    @Test
    void shouldShowTheNextStepInsteadOfLoadingWhileTheEventHasNoRing() {
        openEvent();
        assertThat(TestWindow.call(() -> texts("#overview-next-step"))).isEmpty();
        event.answerWith(Market.NONE);
        event.pause(event.withoutDesk2(Protection.Kind.STRANDED), ComputerState.REFILLING, NextStep.CONTINUE);
        awaitText("#overview-next-step", "Continue with what is left…");
        awaitText("#overview-computers", "Waiting for its copy");
        await("no more loading", () -> !texts(".gavel").contains("Loading…"));

        event.pause(event.withoutDesk2(Protection.Kind.BIDDING_PAUSED), ComputerState.OFF, NextStep.REPLACE);

        awaitText("#overview-next-step", "This computer replaces Desk 2…");
        awaitPart("#overview-advice", "If Desk 2 is another computer");
    }

    @Test
    void shouldListWhatIsMissingAfterRejoiningUntilItIsDealtWith() {
        String bid = "'Silent sale', lot 3: Ada bid €150.00.";
        openEvent();
        event.keepOldCopy();
        awaitText("#overview-old-copy", LocalChecks.OLD_COPIES);
        awaitText("#overview-comparison", Comparison.UNKNOWN);
        assertThat(TestWindow.call(() -> texts("#overview-problems, #delete-event, #overview-dismiss")))
                .isEmpty();
        event.lack(bid);
        awaitText("#overview-comparison", Comparison.HEADING);
        press("overview-delete");
        awaitPart("#delete-event", "Only this computer has some changes");
        press(Ids.no(EndingDialogs.DELETE));

        press("overview-rejoin");
        awaitText("#overview-old-copy", "I have dealt with these");
        assertThat(TestWindow.call(() -> texts("#overview-old-copy"))).doesNotContain("Rejoin", LocalChecks.OLD_COPIES);
        String listed = TestWindow.call(
                () -> window.find("overview-missing", TextArea.class).getText());
        assertThat(listed).contains(bid);
        press("overview-dismiss");

        await("no panel", () -> texts("#overview-old-copy").isEmpty());
        assertThat(event.calls).containsExactly("rejoin " + FakeEvent.NAME, "dismiss [" + bid + "]");
    }

    @Test
    void shouldWarnBeforeDeletingAnOldCopyThatHasNotBeenCompared() {
        event.remember(true, "lan");
        event.keepOldCopy();
        TestWindow.run(app::findClusters);
        awaitText("#start-computer", FakeEvent.TITLE);

        TestWindow.run(window.find("start-delete-" + FakeEvent.NAME, ButtonBase.class)::fire);

        awaitPart("#delete-event", "may have changes that the event lacks");
    }

    @Test
    void shouldOfferToSaveTheOldCopyOfAComputerThatWasRemovedWhileOff() {
        openEvent();
        event.lack();
        event.keepOldCopy();
        awaitText("#overview-comparison", Comparison.NOTHING_MISSING);

        press("overview-delete");

        awaitText("#delete-event", LocalChecks.OLD_COPIES);
        assertThat(TestWindow.call(() -> texts("#delete-event"))).noneMatch(text -> text.contains("bids or payments"));
        press("delete-event-backup");
        press(Ids.yes(BackupDialogs.SAVE));
        awaitText("#backup-report", "This is the old copy.");
        press(Ids.no(BackupDialogs.REPORT));
        press(Ids.no(EndingDialogs.DELETE));
        assertThat(event.calls).containsExactly("save the old copy of " + FakeEvent.NAME);
    }

    @Test
    void shouldAddFindAndRenameGuests() {
        event.books.append(event.books.ledger().changes().name(1, "Ada"), "");
        openEvent();
        open(ScreenId.GUESTS);
        awaitText("#guests-count", "1 guest");
        press("guests-add");
        type("guest-add-name", "Mika");
        type("guest-add-paddle", "1");
        awaitText("#guest-add", "Paddle 1 is taken; 2 is free.");
        type("guest-add-paddle", "2");
        press(Ids.yes("guest-add"));
        awaitText("#guests-count", "2 guests");

        type("guests-search", "mi");
        TableView<?> table = window.find("guests-table", TableView.class);
        TestWindow.run(table.getSelectionModel()::selectFirst);
        press("guests-rename");
        type("checkout-name-name", "Mika Lind");
        press(Ids.yes("checkout-name"));
        awaitText("#guests-table", "Mika Lind");
        assertThat(event.books.ledger().guests()).extracting(Guest::name).containsExactlyInAnyOrder("Ada", "Mika Lind");
    }

    @Test
    void shouldShowAndReadAmountsInTheFormatOfTheEventAsSoonAsItChanges() {
        FakeLedger books = event.books;
        books.append(books.ledger().changes().name(4, "Ada"), "");
        books.append(books.ledger().changes().charge(books.ledger().guest("4"), "Table", 1_500_00, "€"), "");
        String screen = "#" + Ids.screen(ScreenId.CHECKOUT);
        openEvent();
        open(ScreenId.CHECKOUT);
        awaitPart(screen, "Due: €1,500");
        type("checkout-search", "4");

        event.change(new EventChange.SetField(EventField.LANGUAGE, "de-DE"));
        awaitPart(screen, "Due: 1.500\u00a0€");
        await("no amount is English", () -> texts(screen).stream().noneMatch(text -> text.contains("1,500")));

        press("checkout-part-key");
        type("checkout-part-amount", "1,250");
        awaitPart("#checkout-part", "can mean");
        type("checkout-part-amount", "1.250");
        press(Ids.yes("checkout-part"));
        awaitPart(screen, "Ada (4) paid 1.250,00\u00a0€ (cash)");
    }
}
