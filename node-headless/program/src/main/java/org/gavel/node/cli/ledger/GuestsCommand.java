package org.gavel.node.cli.ledger;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.sale.ListOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.SalePaddle;
import org.gavel.node.client.StandingBids;
import org.gavel.node.client.prompts.GuestListImport;
import org.gavel.node.lists.Decoding;
import org.gavel.node.lists.GuestList;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.GuestContact;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.ShortCode;
import org.gavel.protocol.web.WebDirectory;
import org.gavel.protocol.web.WebGuest;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the guests, or changes their names, contact details, bills or access by phone. */
@Command(
        name = "guests",
        description = "Lists the guests, imports a list, or changes a guest or the check-in, for all sales.",
        footer = {
            "",
            "Examples:",
            "  gavel-node guests",
            "  gavel-node guests 47 Anna Berger --email anna@example.org",
            "  gavel-node guests --import guests.xlsx",
            "  gavel-node guests --merge 5 --into 4",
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

    @Option(
            names = "--import",
            paramLabel = "FILE",
            description = "a spreadsheet with paddles, names and any contact details")
    Path file;

    @Option(names = "--number-guests", description = "with --import: give free paddles to the guests who have none")
    boolean numberGuests;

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
            description =
                    "sign this guest's phones out and revoke the printed and short codes, as after a card was lost")
    Integer signOut;

    @Option(
            names = "--phone",
            paramLabel = "NUMBER",
            description = "the paddle's phone number; an empty one removes it")
    String phone;

    @Option(
            names = "--email",
            paramLabel = "ADDRESS",
            description = "the paddle's e-mail address; an empty one removes it")
    String email;

    @Option(names = "--code", paramLabel = "PADDLE", description = "show the short code that signs this paddle in")
    Integer code;

    @Option(names = "--new-code", paramLabel = "PADDLE", description = "replace that code; phones stay signed in")
    Integer newCode;

    @Option(
            names = "--merge",
            paramLabel = "GUEST",
            description =
                    "put this guest's purchases and payments on another bill; they then do not bid against each other")
    String merge;

    @Option(names = "--into", paramLabel = "GUEST", description = "with --merge: the guest who gets the bill")
    String into;

    @Option(
            names = "--close-check-in",
            description = "give no more paddles to phones; guests with one can still sign in")
    boolean closeCheckIn;

    @Option(names = "--open-check-in", description = "let new guests check in again")
    boolean openCheckIn;

    @Mixin
    ListOptions list;

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        if (block != null || unblock != null || signOut != null) {
            changeAccess(house);
        } else if (code != null || newCode != null) {
            showCode(house, paddle(code, newCode));
        } else if (closeCheckIn || openCheckIn) {
            await(house.setCheckInClosed(closeCheckIn));
            out(
                    Json.object("checkInClosed", closeCheckIn),
                    closeCheckIn
                            ? "check-in is closed; guests who have a paddle can still sign in"
                            : "check-in is open");
        } else if (merge != null) {
            Ledger ledger = await(house.ledger());
            enter(house, ledger, ledger.changes().merge(ledger.person(merge), ledger.person(into)));
        } else if (file != null) {
            importList(house, list.readGuests(file));
        } else if (who != null) {
            edit(house);
        } else {
            show(house);
        }
        return ExitCode.DONE;
    }

    private void checkOptions() {
        if (who != null && (words.isEmpty() && !changesContact() || file != null)) {
            throw CliException.usage("give a paddle and a name, as in 'guests 47 Anna Berger', or else --import FILE");
        }
        long changes = Stream.of(block, unblock, signOut, code, newCode, merge, who, file)
                .filter(Objects::nonNull)
                .count();
        if (changes + (closeCheckIn ? 1 : 0) + (openCheckIn ? 1 : 0) > 1) {
            throw CliException.usage("'guests' makes one change at a time; run a command for each");
        }
        if (numberGuests && file == null) {
            throw CliException.usage(
                    "--number-guests needs a list, as in 'guests --import guests.xlsx --number-guests'");
        }
        if ((merge == null) != (into == null)) {
            throw CliException.usage("--merge and --into go together, as in 'guests --merge 5 --into 4'");
        }
        if (changesContact() && (who == null || Digits.number(who).isEmpty())) {
            throw CliException.usage("--phone and --email need a paddle, as in 'guests 47 --email anna@example.org'");
        }
    }

    private boolean changesContact() {
        return phone != null || email != null;
    }

    /** Returns the one paddle that is given among these options. */
    private static int paddle(Integer... options) {
        int paddle = Stream.of(options).filter(Objects::nonNull).findFirst().orElseThrow();
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw CliException.usage("a paddle number must be 1 to " + SaleWord.PADDLE_MAX + ", not " + paddle);
        }
        return paddle;
    }

    private void edit(AuctionHouse house) {
        GuestContact typed = typedContact();
        Ledger ledger = await(house.ledger());
        if (words.isEmpty()) {
            ledger.guest(who); // A mistyped paddle is refused, and does not become a guest without a name.
        } else {
            String name = String.join(" ", words);
            Change naming = Digits.number(who).isPresent()
                    ? ledger.changes().name(Digits.number(who).orElseThrow(), name)
                    : ledger.changes().rename(ledger.guest(who), name);
            enter(house, ledger, naming);
        }
        if (changesContact()) {
            int paddle = Digits.number(who).orElseThrow();
            GuestContact known = await(house.contacts()).of(paddle);
            GuestContact contact = new GuestContact(
                    phone == null ? known.phone() : typed.phone(), email == null ? known.email() : typed.email());
            await(house.setContacts(Map.of(paddle, contact)));
            out(
                    Json.object("paddle", paddle, "contact", contact.toJson()),
                    PlainText.line("paddle " + paddle + ": "
                            + (contact.isEmpty() ? "no contact details" : String.join(", ", contact.parts()))));
        }
    }

    private GuestContact typedContact() {
        try {
            return GuestContact.parse(Objects.requireNonNullElse(phone, ""), Objects.requireNonNullElse(email, ""));
        } catch (IllegalArgumentException e) {
            throw CliException.usage(e.getMessage());
        }
    }

    private void showCode(AuctionHouse house, int paddle) {
        ShortCode shown = await(newCode == null ? house.shortCode(paddle) : house.renewShortCode(paddle));
        out(
                Json.object("paddle", paddle, "shortCode", shown.text()),
                "paddle " + paddle + " signs in with the short code " + shown.text() + "; show it to nobody else");
    }

    private void changeAccess(AuctionHouse house) {
        int paddle = paddle(block, unblock, signOut);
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
            if (!json() && Question.isWelcome(context)) {
                RemovalOffer.make(context, house, paddle);
            }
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
            Function<String, Optional<Integer>> paddleIn = id -> await(house.sale(id)
                    .thenCompose(sale -> SalePaddle.find(house, sale, paddle))
                    .exceptionally(failure -> Optional.empty()));
            StandingBidsReport.lines(bids, paddleIn).forEach(this::out);
        }
    }

    /** A list that has some paddles is imported as it is, because its other rows may be guests who are not coming. */
    private GuestList withPaddles(AuctionHouse house, GuestList guests) {
        if (numberGuests || guests.guests().isEmpty() && wantsNumbers(guests)) {
            try {
                return guests.numbered(await(house.ledger()), await(house.visibleContacts()));
            } catch (IllegalArgumentException e) {
                throw CliException.usage(PlainText.line(e.getMessage()));
            }
        }
        if (guests.guests().isEmpty()) {
            throw CliException.usage(SystemText.name(file) + " has no paddles; add --number-guests to give each guest"
                    + " a free one, or name the column that has them with --column \"HEADER=paddle\"");
        }
        return guests;
    }

    private boolean wantsNumbers(GuestList guests) {
        String doubt = SystemText.name(file) + " has "
                + Plurals.count(guests.unnumbered().size(), "guest")
                + ", but no paddles. Gavel can give each guest a free one.";
        return Question.isWelcome(context) && Question.isYes(context, doubt, "Number the guests?");
    }

    private void importList(AuctionHouse house, GuestList listed) {
        Decoding decoding = listed.reading().decoding();
        decoding.besideDoubt(listed.report()).forEach(this::notice);
        GuestList guests = withPaddles(house, listed);
        guests.unnumberedNote().ifPresent(note -> notice(note + "; --number-guests gives them paddles"));
        Ledger before = await(house.ledger());
        List<GuestList.Guest> withContacts = guests.withContacts();
        // Somebody who may not store contact details is refused here, before any guest has been named.
        GuestContacts known = await(withContacts.isEmpty() ? house.visibleContacts() : house.contacts());
        guests.requireRoomForContacts(known);
        List<Change> changes = guests.namings(before);
        confirm(new GuestListImport(decoding.entry(), before, changes, guests.inheritedContacts(before, known)));
        if (changes.isEmpty()) {
            notice("all guests on the list already have their names");
        }
        changes.forEach(change -> recordAndShow(house, change));
        guests.renames(before, known).forEach(this::notice);
        if (!withContacts.isEmpty()) {
            await(house.setContacts(GuestList.contactChanges(withContacts, await(house.contacts()))));
            notice("kept the contact details of " + Plurals.count(withContacts.size(), "guest"));
        }
    }

    private void show(AuctionHouse house) {
        Ledger ledger = await(house.ledger());
        completeness.note(ledger.gaps());
        WebDirectory web = await(house.webDirectory());
        GuestTable table = new GuestTable(ledger, web, await(house.visibleContacts()));
        if (json()) {
            table.objects().forEach(guest -> out(GSON.toJson(guest)));
        } else if (ledger.guests().isEmpty()) {
            out(
                    ledger.isIncomplete()
                            ? "no guest is known"
                            : "there are no guests yet; 'guests 47 Anna Berger' adds one");
        } else {
            table.lines().forEach(this::out);
        }
        if (web.event().isCheckInClosed()) {
            notice("check-in is closed; 'guests --open-check-in' opens it");
        }
        completeness.warn(ledger);
    }
}
