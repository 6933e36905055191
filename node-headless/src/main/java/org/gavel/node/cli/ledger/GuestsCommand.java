package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.catalogue.lots.GuestList;
import org.gavel.node.catalogue.results.ResultWords;
import org.gavel.node.cli.ledger.LedgerTables.Column;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.sale.ListOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.StandingBids;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the guests, names a paddle, imports a guest list, or restricts a guest's phone. */
@Command(
        name = "guests",
        description = "Lists the guests, names a paddle, imports a guest list, or blocks a phone, for all sales.",
        footer = {
            "",
            "Examples:",
            "  gavel-node guests",
            "  gavel-node guests 47 Anna Berger",
            "  gavel-node guests --import guests.xlsx",
            "  gavel-node guests --block 512"
        })
public final class GuestsCommand extends EntryCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PADDLE",
            description = "the paddle to name; if two guests share it, add the present name, both in quotes")
    String who;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "NAME", description = "the guest's name")
    List<String> words = List.of();

    @Option(names = "--import", paramLabel = "FILE", description = "a spreadsheet with paddles and names")
    Path file;

    @Option(
            names = "--block",
            paramLabel = "PADDLE",
            description = "refuse this guest's bids by phone, and end the maxima")
    Integer block;

    @Option(names = "--unblock", paramLabel = "PADDLE", description = "let a blocked guest bid again")
    Integer unblock;

    @Option(
            names = "--sign-out",
            paramLabel = "PADDLE",
            description = "sign this guest's phones out and revoke the printed codes, as after a card was lost")
    Integer signOut;

    @Mixin
    ListOptions list;

    @Override
    public int run(AuctionHouse house) {
        if (block != null || unblock != null || signOut != null) {
            changeAccess(house);
            return ExitCode.DONE;
        }
        if (who != null && (words.isEmpty() || file != null)) {
            throw CliException.usage("give a paddle and a name, as in 'guests 47 Anna Berger', or else --import FILE");
        }
        GuestList guests = file == null ? null : list.readGuests(file);
        Ledger ledger = await(house.ledger());
        if (guests != null) {
            importList(house, ledger, guests);
        } else if (who != null) {
            String name = String.join(" ", words);
            Change naming = who.matches("\\d{1,9}")
                    ? ledger.changes().name(Integer.parseInt(who), name)
                    : ledger.changes().rename(ledger.guest(who), name);
            warnOfChanges(ledger, recordAndShow(house, naming));
        } else {
            show(ledger, await(house.webDirectory()));
        }
        return ExitCode.DONE;
    }

    private void changeAccess(AuctionHouse house) {
        if (Stream.of(block, unblock, signOut, who, file)
                        .filter(Objects::nonNull)
                        .count()
                > 1) {
            throw CliException.usage("--block, --unblock and --sign-out take one paddle and nothing else; "
                    + "run a command for each change");
        }
        int paddle = Stream.of(block, unblock, signOut)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw CliException.usage("a paddle number must be 1 to " + SaleWord.PADDLE_MAX + ", not " + paddle);
        }
        await(signOut != null ? house.signOut(paddle) : house.block(paddle, block != null));
        String name = await(house.currentWebDirectory())
                .guest(paddle)
                .map(WebGuest::name)
                .orElse("");
        String guest = "paddle " + paddle + (name.isEmpty() ? "" : " (" + name + ")");
        JsonObject json = Json.object("paddle", paddle, "name", name.isEmpty() ? null : name);
        if (signOut != null) {
            out(
                    Json.add(json, "signedOut", true),
                    guest + " is signed out; 'web-address --paddle " + paddle + "' shows a new code");
        } else if (unblock != null) {
            out(Json.add(json, "blocked", false), guest + " can bid again");
        } else {
            showBlocked(
                    house,
                    paddle,
                    guest + " is blocked, and any maxima end; 'guests --unblock " + paddle + "' lifts the block",
                    Json.add(json, "blocked", true));
        }
    }

    /** The block has taken effect, so the command succeeds even if the guest's bids cannot be looked up. */
    private void showBlocked(AuctionHouse house, int paddle, String done, JsonObject json) {
        StandingBids bids = await(StandingBids.of(house, paddle).exceptionally(failure -> null));
        if (bids == null) {
            out(json, done);
            notice(StandingBids.UNKNOWN);
            return;
        }
        out(StandingBidsReport.addTo(json, bids), done);
        if (!json()) {
            StandingBidsReport.lines(bids).forEach(this::out);
        }
    }

    private void importList(AuctionHouse house, Ledger before, GuestList guests) {
        guests.report().forEach(this::notice);
        List<Change> changes = before.changes()
                .guestList(guests.guests().stream()
                        .map(guest -> new Changes.Listed(guest.paddle(), guest.name()))
                        .toList());
        if (changes.isEmpty()) {
            notice("all guests on the list already have their names");
        }
        Ledger after = before;
        for (Change change : changes) {
            after = recordAndShow(house, change);
        }
        for (GuestList.Guest listed : guests.guests()) {
            List<Guest> holders = before.guests(listed.paddle());
            if (holders.size() == 1
                    && !List.of("", listed.name()).contains(holders.get(0).name())) {
                notice("paddle " + listed.paddle() + " was renamed from "
                        + holders.get(0).name() + " to " + listed.name());
            }
        }
        warnOfChanges(before, after);
    }

    private void show(Ledger ledger, WebDirectory web) {
        List<Guest> guests = ledger.guests().stream()
                .sorted(Comparator.comparingInt(Guest::paddle))
                .toList();
        if (json()) {
            guests.forEach(guest -> out(GSON.toJson(Json.add(
                    LedgerJson.guest(guest),
                    "signIn",
                    signIns(guest, web).findAny().isPresent() ? true : null,
                    "blocked",
                    ledger.isBlocked(guest) ? true : null))));
        } else if (guests.isEmpty()) {
            out("there are no guests yet; 'guests 47 Anna Berger' adds one");
        } else {
            LedgerTables.table(
                            guests,
                            List.of(
                                    new Column<>("PADDLE", guest -> guest.paddles().stream()
                                            .map(String::valueOf)
                                            .collect(Collectors.joining(", "))),
                                    new Column<>(
                                            "NAME", guest -> guest.paddles().isEmpty() ? guest.label() : guest.name()),
                                    new Column<>("BILL", guest -> ledger.bills(guest).stream()
                                            .map(bill ->
                                                    bill.format(bill.totalCents()) + ", " + ResultWords.status(bill))
                                            .collect(Collectors.joining("; "))),
                                    new Column<>(
                                            "PHONE", guest -> ledger.isBlocked(guest) ? "blocked" : phone(guest, web))))
                    .forEach(this::out);
        }
        ledger.warnings().forEach(this::notice);
    }

    /** The cluster cannot tell whether the code of a paddle in the room has been scanned. */
    private static String phone(Guest guest, WebDirectory web) {
        return signIns(guest, web)
                .findFirst()
                .map(holder -> Participant.isInTheRoom(holder.uid()) ? "code issued" : "yes")
                .orElse("");
    }

    private static Stream<WebGuest> signIns(Guest guest, WebDirectory web) {
        return guest.paddles().stream()
                .flatMap(paddle -> web.guest(paddle).stream())
                .filter(holder -> !holder.tokenHashes().isEmpty());
    }
}
