package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.cli.output.Tables;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.PrintedAddress;
import org.gavel.node.client.web.WebAddresses;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.CardPage;
import org.gavel.node.results.ExportFile;
import org.gavel.node.results.QrCode;
import org.gavel.node.results.ScanPoster;
import org.gavel.node.results.WifiCode;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.node.tools.demo.Ink;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.EventField;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the address of the bidding page as text and as a QR code, and saves it as a poster. */
@Command(
        name = "web-address",
        description = "Shows the address at which guests bid from their phones, with a QR code to scan.",
        footer = {
            "",
            "Examples:",
            "  gavel-node web-address",
            "  gavel-node web-address evening-1/12",
            "  gavel-node web-address --save poster.html",
            "  # Signs that guest in on a new phone:",
            "  gavel-node web-address --paddle 47"
        })
public final class WebAddressCommand extends PersonalCommand {
    @Parameters(
            paramLabel = "AUCTION",
            arity = "0..1",
            description = "the sale, auction or lot, such as evening-1/12, that the code opens (default: all sales)")
    String auction;

    @Option(
            names = "--paddle",
            paramLabel = "N",
            description = "show a private code that signs in the guest with this paddle; only for clerks")
    Integer paddle;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "save a 'Scan to bid' poster as an .html file to print")
    Path poster;

    @Option(
            names = "--wifi-password",
            paramLabel = "TEXT",
            description = "with --save: add a code that joins the event's Wi-Fi; an empty text for an open one")
    String wifiPassword;

    @Mixin
    FileSaver files;

    /** What the code opens. The sale and the lot are null for the whole event. */
    private record Target(String saleId, String lot, String title) {}

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        WebDirectory directory = await(house.webDirectory());
        List<String> living = living(directory);
        WebLinks links = new WebLinks(living.get(0), directory.joinCode());
        GuestLanguage words = GuestLanguage.of(directory.event().locale());
        Target target = target(house, words);
        files.check(context, poster, ExportFile.Kind.PAGE);
        SignIn signIn = paddle == null ? null : signIn(house);
        String link = links.link(target.saleId(), target.lot(), signIn == null ? null : signIn.token());
        if (poster != null) {
            String page = new ScanPoster(
                            words, await(house.ledger()).title(), target.title(), directory, wifiCode(directory))
                    .html(link, links.url(), living);
            files.save(context, poster, () -> ExportFile.writePage(poster, page, ExportFile.Readers.ANYBODY));
            await(PrintedAddress.record(house, links));
        }
        if (json()) {
            out(GSON.toJson(toJson(link, links, living, signIn)));
        } else {
            print(link, links, living, signIn);
        }
        if (links.isLoopback() || poster != null) {
            context.lines().err(CardPage.addressNote(links));
        }
        return ExitCode.DONE;
    }

    private Optional<WifiCode> wifiCode(WebDirectory directory) {
        try {
            return Optional.ofNullable(wifiPassword)
                    .map(password -> new WifiCode(directory.event().get(EventField.WIFI), password));
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }

    private void checkOptions() {
        if (wifiPassword != null && poster == null) {
            throw CliException.usage("--wifi-password is for the poster; add --save poster.html");
        }
        if (paddle != null && poster != null) {
            throw CliException.usage("a poster is public, so it cannot carry the sign-in code of a paddle; "
                    + "'cards --paddles FILE' prints those");
        }
        if (paddle != null && (paddle < 1 || paddle > SaleWord.PADDLE_MAX)) {
            throw CliException.usage("--paddle must be from 1 to " + SaleWord.PADDLE_MAX + ", not " + paddle);
        }
    }

    private static List<String> living(WebDirectory directory) {
        if (directory.urls().isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "no node serves the bidding page; start one with --web, as in "
                            + "'gavel-node node --bind lan --passphrase-file passphrase.txt --web 8080'");
        }
        List<String> living = await(WebAddresses.living(directory));
        if (living.isEmpty()) {
            throw new CliException(
                    ExitCode.REFUSED,
                    "the bidding page does not answer at " + String.join(" or ", directory.urls())
                            + "; check that the node is running, and that no firewall blocks this TCP port");
        }
        return living;
    }

    private Target target(AuctionHouse house, GuestLanguage words) {
        if (auction == null) {
            return new Target(null, null, "");
        }
        String[] parts = auction.split("/", 2);
        if (parts.length == 1) {
            return await(house.list()).auctions().stream()
                    .filter(one -> one.auctionId().equals(auction))
                    .findFirst()
                    .map(one -> new Target(auction, null, one.title()))
                    .orElseGet(() ->
                            new Target(auction, null, await(house.sale(auction)).title()));
        }
        SaleInfo sale = await(house.sale(parts[0]));
        LotInfo lot = sale.typedLot(parts[1]);
        if (lot == null) {
            throw new RefusedException("there is no lot '" + Tables.plain(parts[1]) + "' in " + sale.saleId()
                    + "; 'sale " + sale.saleId() + "' lists its lots");
        }
        return new Target(sale.saleId(), lot.lot(), words.text("lot", "lot", lot.lot()) + ": " + lot.title());
    }

    private SignIn signIn(AuctionHouse house) {
        return await(house.addTokens(List.of(paddle))).get(0);
    }

    private JsonObject toJson(String link, WebLinks links, List<String> living, SignIn signIn) {
        return Json.object(
                "url",
                link,
                "address",
                links.url(),
                "addresses",
                Json.array(living, url -> url),
                "joinCode",
                links.joinCode().isEmpty() ? null : links.joinCode(),
                "paddle",
                paddle,
                "name",
                signIn == null || signIn.name().isEmpty() ? null : signIn.name(),
                "shortCode",
                signIn == null ? null : signIn.shortCode(),
                "file",
                poster == null ? null : SystemText.name(poster));
    }

    private void print(String link, WebLinks links, List<String> living, SignIn signIn) {
        out(link);
        if (poster == null) {
            printCode(link);
        }
        if (signIn != null) {
            out(Tables.plain("this code signs in paddle " + paddle
                    + (signIn.name().isEmpty() ? "" : " (" + signIn.name() + ")") + "; show it to nobody else"));
            out("the short code to type instead is " + signIn.shortCode());
        } else if (!links.joinCode().isEmpty()) {
            out("guests who type " + links.url() + " need the join code " + links.joinCode());
        }
        out(
                living.size() > 1
                        ? "also served at " + String.join(", ", living.subList(1, living.size()))
                        : "only one node serves the page; start a second one with --web, so that phones can move to it");
    }

    private void printCode(String link) {
        boolean colour = new Ink(context.interactive(), context.environment(), Computer.Platform.current()).isOn();
        String code = QrCode.of(link).terminalText(colour);
        if (StandardStream.OUT.charset().newEncoder().canEncode(code)) {
            code.lines().forEach(this::out);
        } else {
            context.lines()
                    .err("this terminal's character set cannot draw a QR code; switch it to UTF-8, or use "
                            + (paddle == null ? "--save poster.html" : "'cards --paddles FILE'"));
        }
    }
}
