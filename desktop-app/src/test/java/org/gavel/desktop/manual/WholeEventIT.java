package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gavel.desktop.ui.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes an event from its first lot to the returned laptops, in real windows on four network namespaces. On the way,
 * one laptop dies, one is unplugged, and the power fails.
 */
@Tag("release")
class WholeEventIT {
    static final String PROTECTED = "Protected: any one computer may fail";

    private static final String ALONE = "Runs on this computer only";
    private static final String GONE = "This computer no longer has the event.";
    private static final String LISTED_GUEST = "Zelda Quill";
    private static final String PHONE_GUEST = "Yorick Vane";
    private static final int PHONE = 5;

    /** Does what the page does: it checks in with the join code, and bids 20 on lot 2. */
    private static final String GUEST =
            """
            import json, sys, urllib.request
            def post(path, body, headers):
                request = urllib.request.Request(f'http://{sys.argv[1]}/api/v1{path}', json.dumps(body).encode(), headers)
                return json.load(urllib.request.urlopen(request))
            token = post('/bidders', {'name': 'Yorick Vane'}, {'Gavel-Join-Code': sys.argv[2]})['token']
            headers = {'Authorization': 'Bearer ' + token, 'Idempotency-Key': 'first'}
            print(post('/sales/silent-1/lots/2/bids', {'amountCents': 2000}, headers)['result'])
            """;

    @TempDir
    Path root;

    /** Stands for a memory stick. */
    @TempDir
    Path stick;

    private Machines machines;
    private String words;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldPrepareRestoreSellReturnAndEraseWithoutACommand() throws Exception {
        try (Machines room = new Machines(root)) {
            machines = room;
            room.switchOn();
            Terminal tools =
                    room.run(PHONE, "for tool in Xvfb openbox xdotool python3; do command -v $tool || exit; done");
            assumeTrue(tools.shell().exitValue() == 0, "Xvfb, openbox, xdotool or python3 is not installed");
            Laptop home = new Laptop(room, 1);
            Laptop stage = new Laptop(room, 2);
            Laptop door = new Laptop(room, 3);
            Laptop bar = new Laptop(room, 4);

            prepare(home);
            moveByBackup(home, stage);
            join(door);
            door.quit();
            join(bar);
            stage.awaitText(PROTECTED);
            sellAndLose(stage, 4);
            bar.switchOn();
            bar.click("Resume");
            payWhileTheStageIsUnplugged(stage, bar);
            resumeAfterAPowerCut(stage, door, bar);
            endTheSales(stage);
            checkOut(stage);
            assertThat(Stream.of(2, 3, 4)).allSatisfy(disk -> assertThat(filesWith(disk, LISTED_GUEST))
                    .isNotEmpty());
            giveBack(stage, "Desk 3", "The event is on 2 computers");
            bar.awaitText("Host an event");
            bar.quit();
            giveBack(stage, "Desk 2", "The event is on one computer");
            eraseAndDelete(stage);

            assertThat(Stream.of(1, 2, 3, 4))
                    .allSatisfy(disk -> assertThat(filesWith(disk, LISTED_GUEST, PHONE_GUEST, words))
                            .isEmpty());
        }
    }

    private void prepare(Laptop home) throws Exception {
        home.switchOn();
        home.click("Host an event");
        home.awaitFocus("host-event-title");
        home.enter("Oak School Fair\tEUR\tRobin");
        home.awaitText(ALONE);
        home.click("Show");
        words = home.read("[a-z]+( [a-z]+){4}");
        addSale(home, "Silent");
        addSale(home, "Live");

        home.click("Add a sale");
        home.fill(Ids.Sale.FORM_TITLE, "cakes");
        home.click("Silent");
        home.click("Add the sale");
        home.click("#" + Ids.Sale.LOT_ADD);
        home.fill("lot-editor-title", "Lemon cake");
        home.fill("lot-editor-start-price", "5");
        home.click("Save");
        home.awaitGone("#lot-editor-title");

        home.click("Overview");
        home.click("#overview-view-live-2");
        home.click("#" + Ids.Sale.LOT_EDIT);
        home.fill("lot-editor-title", "Red bicycle");
        home.click("Save");
        home.awaitGone("#lot-editor-title");

        home.click("Guests");
        home.click("#guests-add");
        home.fill("guest-add-name", LISTED_GUEST);
        home.fill("guest-add-paddle", "17");
        home.click("#" + Ids.yes("guest-add"));
        home.awaitText("1 guest");
    }

    private void addSale(Laptop home, String kind) throws Exception {
        String title = kind.toLowerCase(Locale.ROOT);
        home.click("Add a sale");
        home.click("Choose lot list…");
        home.chooseFile("Choose the lot list", machines.folder(1).resolve("docs/examples/lots.csv"));
        home.awaitText("Picnic hamper");
        home.fill(Ids.Sale.FORM_TITLE, title);
        home.click(kind);
        home.click("Add the sale");
        home.awaitText("Get ready");
        home.read(title);
    }

    private void moveByBackup(Laptop home, Laptop stage) throws Exception {
        Path backup = stick.resolve("fair.gavel");
        choose(home, "Save a backup…");
        home.fill("save-backup-file", backup.toString());
        home.click("Save");
        home.awaitText("Backup saved");

        stage.switchOn();
        stage.click("Open a backup…");
        stage.fill("open-backup-file", backup.toString());
        stage.fill("open-backup-words", words);
        stage.fill("open-backup-name", "Robin");
        stage.click("#" + Ids.yes("open-backup"));
        stage.awaitText("is running on this network");

        choose(home, "Delete this event…");
        home.click("Delete the event");
        home.awaitText(GONE);
        home.quit();
        stage.click("#" + Ids.yes("open-backup"));
        stage.awaitText("The backup was saved on");
        stage.click("#" + Ids.no("backup-report"));
        stage.awaitText(ALONE);
        stage.awaitText("9 lots");
    }

    private static void choose(Laptop laptop, String item) throws Exception {
        laptop.click("#event-menu");
        laptop.click(item);
    }

    private void join(Laptop laptop) throws Exception {
        laptop.switchOn();
        laptop.click("Join");
        laptop.awaitFocus("join-event-words");
        laptop.enter(words + "\tRobin");
        laptop.awaitText("Closing this window leaves the event running.");
    }

    private void sellAndLose(Laptop stage, int lost) throws Exception {
        start(stage, "silent");
        stage.awaitText("2 sales still to start");
        start(stage, "cakes");
        stage.awaitText("1 sale still to start");
        Files.writeString(machines.folder(PHONE).resolve("guest.py"), GUEST);
        String phone = "python3 guest.py " + stage.read("192\\.168\\.1\\.\\d+:\\d+") + " " + stage.read("[0-9A-Z]{10}");
        assertThat(machines.run(PHONE, phone).output()).isEqualToIgnoringNewLines("accepted");
        stage.click("Preparation");
        stage.awaitText("A phone has reached this event");
        start(stage, "live");
        stage.awaitFocus(Ids.Sale.CLERK_LINE);
        stage.awaitText("Red bicycle");

        machines.cutPower(lost);
        stage.enter("17 130");
        stage.read(".*130.*Zelda.*|.*Zelda.*130.*");
        stage.press("s");
        stage.awaitText("Desk 3 is off or unreachable: bidding continues");
        stage.click("Overview");
        stage.read("EUR.?150.00"); // The total includes the leading bid of 20.
        stage.click("Projector view");
        stage.awaitText("Scan to bid");
        stage.awaitText("Paddle 17");
        stage.press("Escape");
    }

    private void payWhileTheStageIsUnplugged(Laptop stage, Laptop bar) throws Exception {
        bar.awaitText(PROTECTED);
        stage.awaitText(PROTECTED);
        machines.plug(2, false);
        bar.awaitText("Desk 1 is off or unreachable: bidding continues");
        payCash(bar, "17");
        bar.read("Total .*130.*, paid .*130.* \\(cash\\)");
        stage.awaitText("This computer reaches none of the others: bidding is paused here");
    }

    private void resumeAfterAPowerCut(Laptop stage, Laptop door, Laptop bar) throws Exception {
        List.of(2, 3, 4).forEach(machines::cutPower);
        machines.plug(2, true);
        List<Laptop> laptops = List.of(stage, door, bar);
        for (Laptop laptop : laptops) {
            laptop.switchOn();
            laptop.click("Resume");
        }
        laptops.forEach(laptop -> laptop.awaitText(PROTECTED));
        door.quit();
        stage.read("EUR.?20.00");
        stage.click("Checkout");
        stage.fill("checkout-search", "17");
        stage.read("Total .*130.*, paid .*130.* \\(cash\\)");
    }

    private static void payCash(Laptop desk, String paddle) throws Exception {
        desk.click("Checkout");
        desk.fill("checkout-search", paddle);
        desk.read("To pay");
        desk.click("Paid cash");
    }

    private static void endTheSales(Laptop stage) throws Exception {
        for (String sale : List.of("live-2", "silent-1", "cakes-3")) {
            stage.click("Overview");
            stage.click("#overview-view-" + sale);
            stage.click("More");
            stage.click("End the sale…");
            stage.click(sale.startsWith("live") ? "End sale" : "Close the lots");
        }
        stage.click("Overview");
        stage.awaitText("Bidding has ended");
    }

    private static void start(Laptop stage, String sale) throws Exception {
        stage.click("Start bidding…");
        stage.click("Start “" + sale + "”");
    }

    private void checkOut(Laptop stage) throws Exception {
        stage.awaitText("1 unpaid bill");
        payCash(stage, "1501");
        stage.read("Total .*20.*, paid .*20.* \\(cash\\)");
        stage.click("Overview");
        stage.awaitText("No bill is unpaid");
        stage.click("Save the results…");
        stage.saveFile("Save the results", stick.resolve("results.csv"));
        stage.awaitText("The saved spreadsheet is up to date");
        assertThat(stick.resolve("results.csv")).content().contains(LISTED_GUEST, PHONE_GUEST, "Red bicycle");
        stage.awaitText(PROTECTED);
    }

    private static void giveBack(Laptop stage, String computer, String result) throws Exception {
        stage.click("Return one…");
        stage.click("Return " + computer + "…");
        stage.click("Remove it");
        stage.awaitText(result);
    }

    private void eraseAndDelete(Laptop stage) throws Exception {
        stage.click("Erase names…");
        stage.click("Erase the names");
        stage.awaitText("Also delete the original of this restored event");
        stage.awaitText("5 of 5 steps done");
        assertThat(filesWith(2, LISTED_GUEST, PHONE_GUEST)).isEmpty();
        stage.click("Guests");
        stage.read("Guest [A-Z]");
        assertThat(stage.screen()).noneMatch(line -> line.contains(LISTED_GUEST) || line.contains(PHONE_GUEST));

        choose(stage, "Delete this event…");
        stage.click("Delete the event");
        stage.awaitText(GONE);
        stage.quit();
    }

    /** Searches all files of a machine, except the test's own copy of its screen. */
    private List<Path> filesWith(int machine, String... texts) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(machines.home(machine), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    boolean isData = attributes.isRegularFile()
                            && !file.getFileName().toString().startsWith("screen.");
                    String content = isData ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
                    if (Stream.of(texts).anyMatch(content::contains)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE; // A running node has just replaced it.
                }
                throw failure;
            }
        });
        return found;
    }
}
