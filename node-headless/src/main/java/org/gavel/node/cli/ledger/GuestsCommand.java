package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.gavel.node.catalogue.lots.GuestList;
import org.gavel.node.catalogue.results.ResultWords;
import org.gavel.node.cli.ledger.LedgerTables.Column;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.cli.sale.ListOptions;
import org.gavel.node.client.AuctionHouse;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the guests, names a paddle or imports a guest list. */
@Command(
        name = "guests",
        description = "Lists the guests, names a paddle, or imports a guest list. Names apply to all sales.",
        footer = {
            "",
            "Examples:",
            "  gavel-node guests",
            "  gavel-node guests 47 Anna Berger",
            "  gavel-node guests --import guests.xlsx"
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

    @Mixin
    ListOptions list;

    @Override
    public int run(AuctionHouse house) {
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
            show(ledger);
        }
        return ExitCode.DONE;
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

    private void show(Ledger ledger) {
        List<Guest> guests = ledger.guests().stream()
                .sorted(Comparator.comparingInt(Guest::paddle))
                .toList();
        if (json()) {
            guests.forEach(guest -> out(GSON.toJson(LedgerJson.guest(guest))));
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
                                            .collect(Collectors.joining("; ")))))
                    .forEach(this::out);
        }
        ledger.warnings().forEach(this::notice);
    }
}
