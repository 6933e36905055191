package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.gavel.desktop.ui.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a whole event in real windows on three networked computers, as the organiser's guide describes it. */
@Tag("release")
class HostedEventIT {
    static final String PROTECTED = "Protected: any one computer may fail";
    private static final int PHONE = 4;
    /** Does what the page does: it checks in with the join code, and bids 20 on lot 2. */
    static final String GUEST =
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

    private Machines machines;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldHostJoinSellFailOverAndResumeWithoutACommand() throws Exception {
        try (Machines room = new Machines(root)) {
            machines = room;
            room.switchOn();
            Terminal tools =
                    room.run(PHONE, "for tool in Xvfb openbox xdotool python3; do command -v $tool || exit; done");
            assumeTrue(tools.shell().exitValue() == 0, "Xvfb, openbox, xdotool or python3 is not installed");
            List<Laptop> laptops = List.of(new Laptop(room, 1), new Laptop(room, 2), new Laptop(room, 3));

            connect(laptops);
            sell(laptops.get(0));
            room.plug(1, false);
            checkOut(laptops.get(1));
            laptops.get(0).awaitText("This computer reaches none of the others: bidding is paused here");

            List.of(1, 2, 3).forEach(room::cutPower);
            room.plug(1, true);
            resume(laptops);
        }
    }

    private void connect(List<Laptop> laptops) throws Exception {
        Laptop host = laptops.get(0);
        host.switchOn();
        host.click("Host an event");
        host.awaitFocus("host-event-title");
        host.enter("Spring auction\tEUR\tRobin");
        host.awaitText("Runs on this computer only");
        host.click("Show");
        String words = host.read("[a-z]+( [a-z]+){4}");
        for (Laptop other : laptops.subList(1, laptops.size())) {
            other.switchOn();
            other.click("Join");
            other.awaitFocus("join-event-words");
            other.enter(words + "\tRobin");
        }
        laptops.get(1).awaitText(PROTECTED);
        laptops.get(2).awaitText(PROTECTED);
        // The third computer protects the event without its window.
        laptops.get(2).quit();
    }

    private void sell(Laptop host) throws Exception {
        addSale(host, "Silent");
        addSale(host, "Live");
        host.click("Start bidding…");
        host.click("Start “silent”");
        host.awaitText("1 sale still to start");

        Files.writeString(machines.folder(PHONE).resolve("guest.py"), GUEST);
        String phone = "python3 guest.py " + host.read("192\\.168\\.1\\.\\d+:\\d+") + " " + host.read("[0-9A-Z]{10}");
        assertThat(machines.run(PHONE, phone).output()).isEqualToIgnoringNewLines("accepted");
        host.click("Preparation");
        host.awaitText("A phone has reached this event");

        host.click("Start bidding…");
        host.click("Start “live”");
        host.awaitFocus(Ids.Sale.CLERK_LINE);
        host.enter("17 130");
        host.read(".*130.*17.*|.*17.*130.*");
        host.press("s");
        host.click("Overview");
        host.read("EUR.?150.00"); // The total includes the leading bid of 20.
        host.click("Projector view");
        host.awaitText("Scan to bid");
        host.awaitText("Paddle 17");
        host.press("Escape");
        host.awaitText(PROTECTED);
    }

    private void addSale(Laptop host, String kind) throws Exception {
        Path folder = machines.folder(1);
        String title = kind.toLowerCase(Locale.ROOT);
        Path list = Files.copy(folder.resolve("docs/examples/lots.csv"), folder.resolve(title + ".csv"));
        host.click("Add a sale");
        host.click("Choose lot list…");
        host.chooseFile("Choose the lot list", list);
        host.awaitText("Picnic hamper");
        host.awaitFocus("sale-form-title");
        host.type(title);
        host.click(kind);
        host.click("Add the sale");
        host.awaitText("Get ready");
        host.read(title);
    }

    private static void checkOut(Laptop desk) throws Exception {
        desk.awaitText("Desk 1 is off or unreachable: bidding continues");
        showBill(desk, "To pay");
        desk.click("Paid cash");
        desk.read("Total .*130.*, paid .*130.* \\(cash\\)");
    }

    private static void showBill(Laptop desk, String state) throws Exception {
        desk.click("Checkout");
        desk.awaitFocus("checkout-search");
        desk.type("17");
        desk.awaitText("Bicycle");
        desk.read(state);
    }

    private static void resume(List<Laptop> laptops) throws Exception {
        for (Laptop laptop : laptops) {
            laptop.switchOn();
            laptop.click("Resume");
        }
        for (Laptop laptop : laptops) {
            laptop.awaitText(PROTECTED);
        }
        // The first computer was unplugged when the bill was paid.
        Laptop first = laptops.get(0);
        first.read("EUR.?20.00");
        showBill(first, "Paid");
        first.quit();
    }
}
