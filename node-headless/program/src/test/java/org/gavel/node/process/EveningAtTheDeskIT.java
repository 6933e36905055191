package org.gavel.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.process.ProcessCluster.PATIENCE_MS;
import static org.gavel.node.process.ProcessCluster.await;
import static org.gavel.node.web.Phone.API;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.gavel.node.client.GavelClient;
import org.gavel.node.options.ExitCode;
import org.gavel.node.runtime.supervisor.LocalNode;
import org.gavel.node.web.Phone;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.wire.Json;
import org.gavel.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a fundraising evening on five real nodes, with phones, tickets, an appeal, merged bills and part payments. The
 * auctioneer crashes while twenty phones buy the last ten tickets, and the power fails afterwards. Every bill and the
 * grand total must equal a ledger that is kept outside.
 */
@Tag("release")
class EveningAtTheDeskIT {
    private static final int NODES = 5;
    private static final int WEB_NODES = 3;
    private static final int PHONES = 20;
    private static final int EARLY_PHONES = 5;
    private static final int LAST_TICKETS = 10;
    private static final long TICKET_CENTS = 5_00;
    private static final String EUR = "EUR";
    private static final String ANNA = "Anna Berger";
    private static final String BEN = "Ben Berger";
    private static final String CEM = "Cem Kaya";
    private static final String CEMS_NUMBER = "0171 5550142";

    @TempDir
    Path home;

    private final PaperLedger paper = new PaperLedger();
    private final Map<String, Phone> guests = new LinkedHashMap<>();
    private ProcessCluster cluster;
    private DiskNodes nodes;
    private Terminal clara;
    private List<String> urls;
    private String sale;
    private long closesAtMs;
    private String annasCode;

    @Test
    void shouldBillEveryGuestAndTotalTheEveningAsThePaperLedgerDoes() throws Exception {
        try (ProcessCluster processes = new ProcessCluster()) {
            cluster = processes;
            clara = new Terminal(cluster, home, "clara");
            nodes = new DiskNodes(cluster, home);
            nodes.add(WEB_NODES, "--web", "0").add(NODES - WEB_NODES).awaitRing();
            awaitWebNodes();
            prepareAfterAFalseStart();
            checkIn();
            sellTheLastTicketsDuringAFailover();
            bidAndAppeal();
            mergeAndTakeAPart();
            compare();
            cutThePower();
            compare();
            closeByTheClock();
            checkOut();
            compare();
            checkTheFilesAndErase();
        }
    }

    private void prepareAfterAFalseStart() throws Exception {
        clara.run("event set --title \"Sprnig Gala\" --currency USD");
        write(
                "guests.csv",
                "Paddle,Name,Phone",
                "11," + ANNA + ",",
                "12," + BEN + ",",
                "14," + CEM + "," + CEMS_NUMBER);
        clara.run("guests --import guests.csv");
        write("old.csv", "Lot,Title,Start price", "1,Last year's lamp,10");
        String falseStart = clara.run("sell old.csv --way silent --each 1h --name old --currency USD")
                .text("saleId");
        clara.clerk(falseStart, "#1 14 10");
        Eventually.USUALLY.holds("phones show the sale", () -> listedSales().contains(falseStart));
        clara.expect(ExitCode.REFUSED, "event set --currency EUR");
        clara.run("cancel " + falseStart + " --yes");
        Eventually.USUALLY.holds("no phone shows the sale", () -> !listedSales().contains(falseStart));

        write(
                "lots.csv",
                "Lot,Title,Start price,Fixed price,Quantity,Value,Donor",
                "1,Bicycle,50,,,320,Miller",
                "2,Raffle ticket,,5,12,,",
                "3,Appeal,,50,unlimited,,",
                "4,Quilt,20,,,,Miller");
        LocalDateTime closes =
                LocalDateTime.now(ZoneId.systemDefault()).plusHours(3).truncatedTo(ChronoUnit.MINUTES);
        closesAtMs = closes.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
        sale = clara.run(
                        "sell lots.csv --way silent --name gala --currency USD --premium 10 --stagger 0s --soft-close 0s"
                                + " --prepare --closes \""
                                + DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm")
                                        .format(closes) + "\"")
                .text("saleId");
        clara.run("event set --title \"Spring Gala\" --currency EUR --organisation \"Hill School\" --goal 1000"
                + " --wifi Hall --contact either --payment-note \"Pay at https://pay.example/gala?ref={paddle}\"");
        clara.clerk(sale, "begin");
        assertThat(closingTimeMs()).isBetween(closesAtMs - PATIENCE_MS, closesAtMs + PATIENCE_MS);
    }

    private String listedSales() throws Exception {
        StringBuilder all = new StringBuilder();
        for (String url : urls) {
            all.append(new Phone(url).get(API + "/sales").text());
        }
        return all.toString();
    }

    private long closingTimeMs() throws Exception {
        return await(cluster.client("clock").sale(sale))
                .closing(System.currentTimeMillis())
                .orElseThrow()
                .firstAtMs();
    }

    private void checkIn() throws Exception {
        for (String url : urls) {
            Eventually.USUALLY.holds(
                    "the page asks for contact details",
                    () -> new Phone(url).get(API + "/event").text().contains("either"));
        }
        Phone door = new Phone(urls.get(0));
        for (int i = 1; i <= PHONES; i++) {
            String name = "Visitor " + (char) ('A' + i);
            Phone phone = door.at(urls.get(i % WEB_NODES));
            JsonObject body = Json.object("name", name, "contact", "visitor" + i + "@example.org");
            guests.put(
                    name,
                    phone.withToken(phone.post(API + "/bidders", body.toString())
                            .ok()
                            .get("token")
                            .getAsString()));
        }

        // Anna is on the list, so she gets her own paddle with the code on her card.
        annasCode = clara.run("guests --code 11").text("shortCode");
        assertThat(signIn(door, 11).paddle()).isEqualTo(11);
        assertThat(door.post(
                                API + "/sign-ins",
                                Json.object("paddle", 12, "shortCode", annasCode)
                                        .toString())
                        .problem())
                .isEqualTo("401 wrong-short-code");

        clara.run("guests --close-check-in");
        Eventually.USUALLY.sees(
                "the door knows that check-in is closed",
                () -> door.get(API + "/event").text(),
                event -> event.contains("\"checkInClosed\":true"));
        assertThat(door.post(
                                API + "/bidders",
                                Json.object("name", "Joker", "contact", "joker@example.org")
                                        .toString())
                        .problem())
                .isEqualTo("409 check-in-closed");
    }

    private Phone signIn(Phone phone, int paddle) throws Exception {
        String body = Json.object("paddle", paddle, "shortCode", annasCode).toString();
        return phone.withToken(untilAnswered(phone, one -> one.post(API + "/sign-ins", body))
                .get("token")
                .getAsString());
    }

    private interface Request {
        Phone.Answer send(Phone phone) throws Exception;
    }

    /** Repeats a request at one web node after another until it is answered, as the page does. */
    private JsonObject untilAnswered(Phone phone, Request request) throws Exception {
        List<Phone.Answer> answers = new ArrayList<>();
        List<String> order = new ArrayList<>(urls);
        Collections.rotate(order, System.identityHashCode(phone));
        Eventually.USUALLY.holds("a web node answers", () -> {
            Collections.rotate(order, 1);
            try {
                answers.add(0, request.send(phone.at(order.get(0))));
                return answers.get(0).status() != 503;
            } catch (IOException e) {
                return false;
            }
        });
        return answers.get(0).ok();
    }

    private void sellTheLastTicketsDuringAFailover() throws Exception {
        clara.clerk(sale, "#2 11 12 buy");
        paper.owes(ANNA, EUR, 2 * TICKET_CENTS); // Ben's ticket ends up on her bill.

        LocalNode auctioneer = cluster.process(cluster.awaitRole(Duty.ACTIVE));
        CountDownLatch firstAnswer = new CountDownLatch(1);
        CountDownLatch crash = new CountDownLatch(1);
        ExecutorService hands = Executors.newFixedThreadPool(PHONES);
        try {
            Map<String, Future<Boolean>> bought = new LinkedHashMap<>();
            guests.forEach((name, phone) -> {
                boolean isEarly = bought.size() < EARLY_PHONES;
                bought.put(name, hands.submit(() -> {
                    if (!isEarly) {
                        crash.await();
                    }
                    boolean accepted = buyTicket(phone);
                    firstAnswer.countDown();
                    return accepted;
                }));
            });
            assertThat(firstAnswer.await(PATIENCE_MS, TimeUnit.MILLISECONDS)).isTrue();
            crash.countDown();
            auctioneer.kill();
            List<String> buyers = new ArrayList<>();
            for (String name : guests.keySet()) {
                if (bought.get(name).get()) {
                    buyers.add(name);
                    paper.owes(name, EUR, TICKET_CENTS);
                }
                assertThat(buyTicket(guests.get(name)))
                        .as("a repeat gets the same answer")
                        .isEqualTo(buyers.contains(name));
            }
            assertThat(buyers).hasSize(LAST_TICKETS);
        } finally {
            hands.shutdownNow();
        }
        assertThat(clara.expect(ExitCode.REFUSED, "clerk " + sale + " \"#2 14 buy\"")
                        .err())
                .containsIgnoringCase("sold out");
    }

    private boolean buyTicket(Phone phone) throws Exception {
        JsonObject answer = untilAnswered(
                phone.with("Idempotency-Key", "ticket"), one -> one.bid(sale, "2", "buyNowCents", TICKET_CENTS));
        return answer.get("result").getAsString().equals("accepted");
    }

    private void bidAndAppeal() {
        clara.clerk(sale, "#1 12 200", "#4 11 30", "#3 11 14 14 buy", "#3 undo");
        paper.owes(ANNA, EUR, 50_00);
        paper.owes(CEM, EUR, 50_00);
        clara.run("charge 14 15 Donation");
        paper.owes(CEM, EUR, 15_00);
    }

    private void mergeAndTakeAPart() {
        clara.run("checkout 12 --paid cash --amount 2");
        paper.pays(ANNA, EUR, 2_00);
        clara.run("ledger --reverse " + clara.run("guests --merge 14 --into 11").text("entry"));
        clara.run("guests --merge 12 --into 11");
    }

    private void cutThePower() throws Exception {
        nodes.cutPower();
        awaitWebNodes();
        assertThat(closingTimeMs()).as("an outage never shortens the bidding").isGreaterThanOrEqualTo(closesAtMs);
    }

    private void awaitWebNodes() {
        Eventually.USUALLY.holds("every web node answers", () -> {
            Terminal.Output found = clara.attempt("web-address");
            urls = found.exitCode() != 0
                    ? List.of()
                    : found.objects().get(0).getAsJsonArray("addresses").asList().stream()
                            .map(JsonElement::getAsString)
                            .toList();
            return urls.size() == WEB_NODES;
        });
    }

    private void closeByTheClock() throws Exception {
        // However much time is taken away, the bidders keep half a minute.
        clara.clerk(sale, "shorten all 4h");
        GavelClient clock = cluster.client("clock");
        Eventually.USUALLY.sees(
                "the sale ends", () -> await(clock.sale(sale)).phase().word(), "finished"::equals);
        paper.owes(ANNA, EUR, 220_00);

        write("sheets.csv", "1 14 150", "4 14 40");
        assertThat(clara.run("correct " + sale + " --paper sheets.csv").objects())
                .hasSize(1);
        paper.owes(CEM, EUR, 44_00);
    }

    private void checkOut() throws Exception {
        // The web nodes have other addresses since the power cut, where Anna's phone has no token.
        Phone anna = signIn(new Phone(urls.get(0)), 11);
        Eventually.USUALLY.holds(
                "the phone shows the merged bill",
                () -> anna.get(API + "/me").text().contains("28000"));
        assertThat(anna.get(API + "/me").text())
                .contains("https://pay.example/gala?ref=11")
                .doesNotContain(CEMS_NUMBER, "example.org");

        clara.run("checkout 12 --paid card");
        paper.paysTheRest(ANNA, EUR);
        clara.run("correct " + sale + "/1 --price 180 --reason misheard --yes");
        assertThat(clara.run("results " + sale).text("hammerWinnerName")).contains(BEN);
        assertThat(clara.run("ledger").out())
                .filteredOn(entry -> entry.contains("misheard"))
                .singleElement()
                .asString()
                .contains("\"byName\":\"clara\"");
        paper.owes(ANNA, EUR, -22_00);
        clara.run("checkout 11 --paid cash --amount 10 --yes");
        paper.pays(ANNA, EUR, -10_00);

        // Cem leaves owing 30, and the desk can reach him.
        assertThat(clara.run("checkout 14 --paid cash --amount 79").text("phone"))
                .isEqualTo(CEMS_NUMBER);
        paper.pays(CEM, EUR, 79_00);
    }

    private void compare() {
        Map<String, PaperLedger.Account> bills = new TreeMap<>();
        for (JsonObject guest : clara.run("guests").objects()) {
            JsonObject bill =
                    clara.run("checkout " + guest.get("paddle")).objects().get(0);
            if (PaperLedger.account(bill).owed() != 0) {
                assertThat(bills.put(PaperLedger.key(bill), PaperLedger.account(bill)))
                        .isNull();
            }
        }
        assertThat(bills).isEqualTo(paper.accounts());

        assertThat(clara.run("results --totals").objects()).singleElement().satisfies(total -> {
            assertThat(total.get("raisedCents").getAsLong()).isEqualTo(onPaper(PaperLedger.Account::owed));
            assertThat(total.get("dueCents").getAsLong()).isEqualTo(onPaper(one -> Math.max(0, one.due())));
            assertThat(total.getAsJsonObject("paidCentsByMethod").asMap().values().stream()
                            .mapToLong(JsonElement::getAsLong)
                            .sum())
                    .isEqualTo(onPaper(PaperLedger.Account::paid));
        });
    }

    private long onPaper(ToLongFunction<PaperLedger.Account> figure) {
        return paper.accounts().values().stream().mapToLong(figure).sum();
    }

    private void checkTheFilesAndErase() throws Exception {
        clara.run("results --save results.xlsx --bills bills.html");
        assertThat(home.resolve("bills.html"))
                .content()
                .contains("Hill School", "Spring Gala", ">320.00<", "2 × Raffle ticket", "ref=14")
                .doesNotContain(sale, "Last year", "USD");
        try (ReadableWorkbook saved =
                new ReadableWorkbook(home.resolve("results.xlsx").toFile())) {
            assertThat(saved.findSheet("Bidders").orElseThrow().read().toString())
                    .contains(CEMS_NUMBER, "@example.org");
            assertThat(saved.findSheet("Sellers").orElseThrow().read().get(1).getCellText(3))
                    .isEqualTo("220.00");
        }
        clara.run("web-address --save poster.html");
        assertThat(home.resolve("poster.html")).content().contains("Spring Gala", "Hall", "Camera");

        Eventually.USUALLY.holds(
                "the names are erased", () -> clara.attempt("erase-names --yes").exitCode() == 0);
        assertThat(clara.run("checkout").out().toString()).doesNotContain(CEMS_NUMBER, "example.org", CEM);
        assertThat(clara.run("results --totals").text("raisedCents"))
                .isEqualTo(Long.toString(onPaper(PaperLedger.Account::owed)));
    }

    private void write(String file, String... lines) throws IOException {
        Files.write(home.resolve(file), List.of(lines));
    }
}
