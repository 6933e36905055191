package org.gavel.node.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.cli.Terminal;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.NewTokens;
import org.gavel.node.results.ScanPoster;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.Tokens;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands for phones against simulated nodes. Small HTTP servers on loopback stand for their web ports. */
class PhoneCommandsTest {
    @TempDir
    Path folder;

    private final List<HttpServer> servers = new ArrayList<>();
    private Terminal terminal;
    private AuctionHouse house;

    @BeforeEach
    void startASale() throws IOException {
        terminal = new Terminal(5, folder);
        Files.writeString(folder.resolve("lots.csv"), "lot,title,start price,buy now\n1,Lamp,40,90\n2 A,Sofa,100,\n");
        terminal.run("sell @lots.csv --way silent --each 1h --name eve --as clara");
        terminal.run("guests 47 Anna Berger --as clara");
        house = terminal.program.opener.open(terminal.program.opened);
    }

    @AfterEach
    void stopTheServers() {
        servers.forEach(server -> server.stop(0));
    }

    /** Lets a further node serve phones, and returns its address. */
    private String serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/api/v1/event", exchange -> {
            byte[] event = "{\"cluster\":\"gavel\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, event.length);
            exchange.getResponseBody().write(event);
            exchange.close();
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        house.announceWebAddress(terminal.world.nodes().get(servers.size()).uid(), url)
                .join();
        servers.add(server);
        terminal.world.run(3_000);
        return url;
    }

    private List<String> codesIn(String file) throws IOException {
        return QrScanner.inPage(Files.readString(folder.resolve(file)));
    }

    private Optional<Integer> paddleOf(String link) {
        return house.currentWebDirectory()
                .join()
                .guestOfToken(link.substring(link.indexOf("token=") + 6))
                .map(WebGuest::paddle);
    }

    @Test
    void shouldSayWhatToDoWithoutAWebNode() throws IOException {
        assertThat(terminal.run(4, "web-address")).contains("no node serves", "--web 8080");
        assertThat(terminal.run("cards --lots @lots.html --paddles @paddles.html"))
                .containsOnlyOnce("the cards have no QR codes, because no node serves phones");
        assertThat(codesIn("lots.html")).isEmpty();
        assertThat(folder.resolve("lots.html")).content().containsSubsequence("Lamp", "Buy now", "90.00", "Sofa");
        assertThat(folder.resolve("paddles.html")).content().doesNotContain("PRIVATE");
        assertThat(terminal.run("status --json")).doesNotContain("\"web\"");
    }

    @Test
    void shouldShowALivingAddress() throws IOException {
        List<String> urls = Stream.of(serve(), serve()).sorted().toList();
        servers.sort(Comparator.comparingInt(server -> server.getAddress().getPort()));
        String first = urls.get(0);
        String second = urls.get(1);

        assertThat(terminal.run("web-address"))
                .startsWith(first + "/\n")
                .contains("also served at " + second, "no phone can open " + first);
        servers.get(0).stop(0);
        assertThat(terminal.run("web-address eve --json"))
                .startsWith("{\"url\":\"" + second + "/#sale=eve-1\",\"address\":\"" + second + "\",\"addresses\":[\""
                        + second + "\"]}");
        assertThat(terminal.run("status")).contains("phones bid at " + second + ";");
        assertThat(terminal.run("status --json")).containsSubsequence(first, "\"reachable\":false", second, "true");
        servers.get(1).stop(0);
        assertThat(terminal.run("status")).contains("phones bid at " + first + " (not responding);");
        assertThat(terminal.run(4, "web-address")).contains("does not answer at " + first + " or " + second);
    }

    @Test
    void shouldDrawACodeThatScansWithAndWithoutColours() throws IOException {
        String link = serve() + "/#sale=eve-1&lot=1";

        assertThat(QrScanner.inTerminal(terminal.run("web-address eve-1/1"), false))
                .isEqualTo(link);
        terminal.program.interactive = true;
        terminal.program.environment = Map.of("GAVEL_CONFIG", "none", "TERM", "xterm-256color");
        String blackOnWhite = terminal.run("web-address eve-1/1");
        assertThat(blackOnWhite).contains("\u001b[38;5;16;48;5;231m");
        assertThat(QrScanner.inTerminal(blackOnWhite, true)).isEqualTo(link);
        assertThat(terminal.run(4, "web-address eve-1/9")).contains("there is no lot '9' in eve-1");
        assertThat(terminal.run(4, "web-address nothing")).contains("there is no auction");
    }

    @Test
    void shouldPrintCodesForLotsAndPaddles() throws IOException {
        String url = serve();

        assertThat(terminal.run("cards --lots @lots.html --paddles @paddles.html --numbers 47..48"))
                .contains("2 lot cards with 2 QR codes", "delete the file after printing");
        assertThat(codesIn("lots.html")).containsExactly(url + "/#sale=eve-1&lot=1", url + "/#sale=eve-1&lot=2%20A");
        assertThat(codesIn("paddles.html"))
                .map(link -> paddleOf(link).orElse(0))
                .containsExactly(47, 48);
        assertThat(folder.resolve("paddles.html"))
                .content()
                .containsSubsequence(
                        house.shortCode(47).join().text(),
                        house.shortCode(48).join().text());
        assertThat(terminal.run("cards --paddles @paddles.html --numbers 500..501"))
                .contains("2 paddle cards with 1 QR code;", "has no code: 501");
        assertThat(terminal.run("cards --paddles @paddles.html --no-codes")).doesNotContain("QR");
        assertThat(codesIn("paddles.html")).isEmpty();
    }

    @Test
    void shouldSaveAPosterWithoutASignInCode() throws IOException {
        String url = serve();

        terminal.run("web-address --save @poster.html");
        assertThat(codesIn("poster.html")).containsExactly(url + "/");
        assertThat(terminal.run(2, "web-address --save @poster.html --paddle 47"))
                .contains("a poster is public");
        assertThat(terminal.run(2, "web-address --save @poster.pdf")).contains("must end in .html");
    }

    @Test
    void shouldPrintInTheEventsLanguageWithACodeForTheWifi() throws IOException {
        String url = serve();
        String save = "web-address --save @poster.html --wifi-password ";
        assertThat(terminal.run(2, save + "password")).contains("event set --wifi");
        assertThat(terminal.run(2, "event set --language German")).contains("de-CH");
        assertThat(terminal.run("event set --language pl")).contains("Polish formats with English texts");
        assertThat(terminal.run("event set --wifi Hall;2 --language de_ch --winners paddles --json"))
                .contains("\"language\":\"de-CH\",\"winners\":\"paddles\"");
        assertThat(terminal.run(2, save + "short")).contains("8 to 64 characters");

        terminal.run(save + "<b>a:b,cd");
        terminal.run("cards --lots @lots.html");
        terminal.run("cards --lots @lots.html");

        assertThat(codesIn("poster.html")).containsExactly(url + "/", "WIFI:T:WPA;S:Hall\\;2;P:<b>a\\:b\\,cd;;");
        assertThat(folder.resolve("poster.html"))
                .content(StandardCharsets.UTF_8)
                .contains("lang=\"de\"", "Kein Internet", "&lt;b&gt;a:b,cd");
        assertThat(folder.resolve("lots.html")).content(StandardCharsets.UTF_8).contains("Startpreis");
    }

    @Test
    void shouldNameTheEventTheWifiAndAnotherComputerOnThePoster() {
        house.changeEvent(new EventChange.SetField(EventField.WIFI, "<b>Hall")).join();
        String url = "http://10.0.0.1:8080";
        List<String> urls = List.of(url, "http://10.0.0.1:8081", "http://127.0.0.1:8080", "http://10.0.0.2:8080");

        assertThat(new ScanPoster(
                                GuestLanguage.of(Locale.ENGLISH),
                                "<i>Gala",
                                "",
                                house.currentWebDirectory().join(),
                                Optional.empty())
                        .html(url, url, urls))
                .contains("&lt;i&gt;Gala", "&lt;b&gt;Hall", "Camera app", "http://10.0.0.2:8080")
                .doesNotContain(":8081", "127.0.0.1", "join code");
        assertThat(new ScanPoster(
                                GuestLanguage.of(Locale.ENGLISH), "", "", WebDirectory.empty("K7PQ2"), Optional.empty())
                        .html(url, url, List.of(url)))
                .contains("join code", "K7PQ2")
                .doesNotContain("does not answer");
    }

    @Test
    void shouldGiveSignInCodesOnlyToClerks() throws IOException {
        serve();
        terminal.run("clerk eve-1 desk close --as clara");

        assertThat(terminal.run(4, "web-address --paddle 47 --as bo")).contains("the desk is closed");
        assertThat(terminal.run(4, "guests --block 47 --as bo")).contains("the desk is closed");
        assertThat(terminal.run("cards --paddles @paddles.html --as bo")).contains("no QR codes: the desk is closed");
        String shown = terminal.run("web-address --paddle 47 --as clara");
        assertThat(shown).contains("signs in paddle 47 (Anna Berger)");
        String link = QrScanner.inTerminal(shown, false);
        assertThat(paddleOf(link)).contains(47);
        assertThat(terminal.run("guests")).containsPattern("Anna Berger +code issued");
        terminal.run("guests --sign-out 47 --as clara");
        assertThat(paddleOf(link)).isEmpty();
    }

    @Test
    void shouldSayHowToRepairEachBidOfABlockedGuest() throws IOException {
        terminal.run("clerk eve-1 buy 1 47 --yes --as clara");
        Files.writeString(folder.resolve("more.csv"), "lot,title,start price,step\n3,Vase,50,5\n4,Kite,8,1\n");
        terminal.run("sell @more.csv --into eve-1 --as clara");
        terminal.program.input = "max 3 48 200\nbid 3 47 130\nbid 4 47 9\n";
        terminal.run("clerk eve-1 --yes --as clara");
        terminal.world.run(3_000);

        assertThat(terminal.run("guests --block 47 --as clara"))
                .containsSubsequence(
                        "has won lot 1 (Lamp)",
                        "'correct eve-1/1 --void'",
                        "is the high bidder on lot 4 (Kite)",
                        "'clerk eve-1 undo 4'",
                        "is the runner-up on lot 3 (Vase)",
                        "'clerk eve-1 undo 3'");
        assertThat(terminal.run("guests --block 47 --as clara --json"))
                .contains(
                        "\"highBids\":[{\"auctionId\":\"eve-1\",\"lots\":[\"4\"]}]",
                        "\"won\":[{\"auctionId\":\"eve-1\",\"lots\":[\"1\"]}]",
                        "\"runnerUp\":[{\"auctionId\":\"eve-1\",\"lots\":[\"3\"]}]");

        terminal.run("correct eve-1/1 --void --as clara");
        assertThat(terminal.run("clerk eve-1 undo 3 --as clara")).contains("50.00 by paddle 48");
        terminal.run("clerk eve-1 undo 4 --as clara");
        assertThat(terminal.run("guests --block 47 --as clara")).contains("the guest has won nothing");
    }

    @Test
    void shouldBlockAndUnblockAGuest() {
        int paddle = house.checkIn("Zoë", new NewTokens().get()).join().paddle();

        assertThat(terminal.run("guests")).containsPattern(paddle + " +Zoë +yes");
        assertThat(terminal.run("guests --block " + paddle))
                .startsWith("paddle " + paddle + " (Zoë) is blocked")
                .contains("the guest has won nothing");
        assertThat(terminal.run("guests --json --block " + paddle)).contains("\"blocked\":true,\"highBids\":[]");
        assertThat(terminal.run("guests")).containsPattern("Zoë +blocked");
        assertThat(terminal.run("guests --json")).contains("\"signIn\":true,\"blocked\":true");
        assertThat(terminal.run("guests --json --unblock " + paddle)).endsWith("\"blocked\":false}");
        assertThat(terminal.run("guests")).doesNotContain("blocked");
        assertThat(terminal.run(4, "guests --block 999")).contains("no guest has checked in with paddle 999");
        terminal.run(2, "guests --block 47 --unblock 48");
        terminal.run(2, "guests --block 0");
    }

    @Test
    void shouldKeepThePaddlesOfTheGuestListFromPhones() throws IOException {
        serve();
        Files.writeString(folder.resolve("guests.csv"), "Name,Paddle\nBo Lind,501\nCy Roth,503\nDi Voss,600\n");
        terminal.run("guests --import @guests.csv --as clara");

        assertThat(Stream.of("a", "b").map(name -> checkIn(name).paddle())).containsExactly(502, 504);

        terminal.run("cards --paddles @paddles.html --as clara");
        assertThat(codesIn("paddles.html").stream().flatMap(link -> paddleOf(link).stream()))
                .contains(501, 503, 600);
        terminal.run("bid eve-1/1 40 --as mika");
        assertThat(terminal.run("guests")).containsPattern("505 +mika");
        terminal.run("clerk eve-1 #1 501 45 --as clara");
        terminal.run("clerk eve-1 close 1 --as clara");
        terminal.world.run(3_000);
        assertThat(terminal.run("checkout 501")).contains("Bo Lind (501)", "Lamp", "45.00");
    }

    @Test
    void shouldNotRenameAPhonesGuestByImportingAList() throws IOException {
        checkIn("Eve");
        Files.writeString(folder.resolve("guests.csv"), "Name,Paddle\nCy Roth,7\nBo Lind,501\n");
        assertThat(terminal.run(4, "guests --import @guests.csv --as clara")).contains("501", "Eve", "Bo Lind");
        assertThat(terminal.run("guests")).contains("Eve").doesNotContain("Bo Lind", "Cy Roth");

        Files.writeString(folder.resolve("guests.csv"), "Name,Paddle\nEve,501\n");
        terminal.run("guests --import @guests.csv --as clara");
    }

    private WebGuest checkIn(String name) {
        return house.checkIn(name, Tokens.of(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), Tokens.BYTES)))
                .join();
    }
}
