package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.OutbidGuests;
import org.gavel.node.client.prompts.LedgerChanges;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.BillsPage;
import org.gavel.node.results.ExportFile;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidResult;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Changes;
import org.gavel.protocol.ledger.DeskAdmission;
import org.gavel.protocol.ledger.Guest;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.PaymentMethod;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a guest's bill and records its payment, or lists the unpaid bills. */
@Command(
        name = "checkout",
        description = "Shows a guest's bill, and marks it paid or collected. Without a paddle, lists who is unpaid.",
        footer = {
            "",
            "Examples:",
            "  gavel-node checkout 47",
            "  gavel-node checkout 47 --paid cash --collected",
            "  # If two guests share paddle 13:",
            "  gavel-node checkout 13 Anna Berger"
        })
public final class CheckoutCommand extends EntryCommand {
    @Parameters(paramLabel = "PADDLE", arity = "0..*", description = "the guest's paddle, name, or both")
    List<String> who = List.of();

    @Option(
            names = "--paid",
            paramLabel = "METHOD",
            description = "record that what is due was paid or refunded: cash, card or other")
    PaymentMethod method;

    @Option(
            names = "--amount",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "with --paid: the amount, if only a part is paid or refunded")
    Long amountCents;

    @Option(
            names = "--currency",
            paramLabel = "SYMBOL",
            description = "with --paid: pay only the bill in this currency")
    String currency;

    @Option(names = "--collected", description = "record that the guest has taken the lots")
    boolean collected;

    @Option(names = "--undo-payment", description = "reverse the guest's last payment")
    boolean undoPayment;

    @Option(names = "--bills", paramLabel = "FILE", description = "also save the bills shown as an .html file to print")
    Path page;

    @Option(
            names = "--admit",
            paramLabel = "DESK",
            description = "after the sale, let another desk record payments; its refusal shows the desk ID")
    String desk;

    private final FileSaver files = new FileSaver();

    @Override
    public int run(AuctionHouse house) {
        checkOptions();
        files.yes = yes;
        files.check(context, page, ExportFile.Kind.PAGE);
        Ledger ledger = await(house.ledger());
        if (desk != null) {
            admit(house, ledger);
            return ExitCode.DONE;
        }
        completeness.note(ledger.gaps());
        GuestContacts contacts = await(house.visibleContacts());
        if (who.isEmpty()) {
            showUnpaid(ledger, contacts);
            save(house, ledger, ledger.unpaid());
            return ExitCode.DONE;
        }
        Guest guest = find(house, ledger, String.join(" ", who));
        // All changes are prepared first, so that a refusal of any one records nothing.
        Change payment =
                undoPayment ? reversal(ledger, guest) : method == null ? null : payment(ledger, payer(ledger, guest));
        List<Change> changes = Stream.concat(Stream.ofNullable(payment), collections(ledger, guest).stream())
                .toList();
        confirm(LedgerChanges.of(ledger, changes));
        for (Change change : changes) {
            ledger = record(house, change);
        }
        completeness.note(ledger.gaps());
        show(ledger, guest, contacts);
        for (Guest namesake : ledger.namesakes(guest)) {
            notice(namesake.label() + " has the same name. If that is this guest, run 'guests --merge "
                    + typed(namesake) + " --into " + typed(guest) + "'.");
        }
        boolean hasOnlyLeads =
                ledger.bills(guest).isEmpty() && !ledger.leads(guest).isEmpty();
        save(
                house,
                ledger,
                hasOnlyLeads
                        ? List.of(Bill.empty(
                                guest, ledger.leads(guest).get(0).price().currency()))
                        : ledger.bills(guest));
        return ExitCode.DONE;
    }

    private static Guest find(AuctionHouse house, Ledger ledger, String typed) {
        Optional<Guest> outbid =
                ledger.find(typed).isEmpty() ? await(OutbidGuests.find(house, ledger, typed)) : Optional.empty();
        // The ledger says what is wrong with a text that names nobody, or several guests.
        return outbid.orElseGet(() -> ledger.guest(typed));
    }

    private Guest payer(Ledger ledger, Guest guest) {
        if (ledger.guest(guest.reference()).isEmpty() && amountCents != null) {
            throw new CliException(ExitCode.REFUSED, guest.label() + " has won nothing and has no bill; take no money");
        }
        return ledger.guest(guest.reference()).isEmpty() ? guest : ledger.person(String.join(" ", who));
    }

    private static String typed(Guest guest) {
        return guest.paddles().isEmpty() ? guest.id() : Integer.toString(guest.paddle());
    }

    private void admit(AuctionHouse house, Ledger ledger) {
        String id = DeskAdmission.deskId(desk)
                .orElseThrow(() -> CliException.usage("'" + desk + "' is not a desk ID of 16 digits and letters; "
                        + "the other desk shows its ID when it is refused a payment"));
        String sale = DeskAdmission.saleIn(ledger)
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED,
                        "no sale has finished yet; let the new clerk join the sale, and run 'clerk SALE admit NAME'"));
        BidResult answer = await(house.say(sale, SaleWord.admit(id)));
        if (!answer.accepted()) {
            throw new CliException(ExitCode.REFUSED, answer.reason());
        }
        out(Json.object("admitted", id), "desk " + id + " is admitted to the checkout");
    }

    private void checkOptions() {
        if (desk != null && (!who.isEmpty() || page != null)) {
            throw CliException.usage("--admit takes a desk ID and nothing else; run a command for each change");
        }
        if (who.isEmpty() && (method != null || collected || undoPayment)) {
            throw CliException.usage("give the guest's paddle, as in 'checkout 47 --paid cash'");
        }
        if (method == null && (amountCents != null || currency != null)) {
            throw CliException.usage("--amount and --currency describe a payment; add --paid cash, card or other");
        }
        if (method != null && undoPayment) {
            throw CliException.usage("use --undo-payment first, and then --paid in a second command");
        }
    }

    private Change payment(Ledger ledger, Guest guest) {
        Bill bill = currency == null ? null : billInCurrency(ledger, guest);
        if (amountCents != null) {
            TypedAmount amount = new TypedAmount(amountCents, typedCurrency());
            String chosen = bill == null ? ledger.changes().currencyOf(guest.reference(), amount) : bill.currency();
            Changes.requireCurrency(amount, chosen);
            return ledger.changes().pay(guest, method, amountCents, chosen);
        }
        return bill == null
                ? ledger.changes().pay(guest, method)
                : ledger.changes().pay(bill, method);
    }

    private Bill billInCurrency(Ledger ledger, Guest guest) {
        return ledger.bills(guest).stream()
                .filter(bill -> Currencies.isSpelling(currency, bill.currency()))
                .min(Comparator.comparing(bill -> !bill.currency().equalsIgnoreCase(currency)))
                .orElseThrow(() -> new CliException(
                        ExitCode.REFUSED, guest.label() + " has no bill in " + currency + "; leave out --currency"));
    }

    /** A guest who has nothing to collect can still pay with {@code --paid cash --collected}. */
    private List<Change> collections(Ledger ledger, Guest guest) {
        boolean nothingLeft =
                ledger.bills(guest).stream().allMatch(bill -> bill.purchases().isEmpty() || bill.isCollected());
        return !collected || method != null && nothingLeft
                ? List.of()
                : ledger.changes().collectAll(guest);
    }

    private static Change reversal(Ledger ledger, Guest guest) {
        return ledger.bills(guest).stream()
                .flatMap(bill -> bill.payments().stream())
                .max(Comparator.comparingInt(Bill.Paid::entry))
                .map(paid -> ledger.changes().reverse(paid.entry()))
                .orElseThrow(() -> new CliException(ExitCode.REFUSED, guest.label() + " has no payment to undo"));
    }

    private void show(Ledger ledger, Guest guest, GuestContacts contacts) {
        List<Bill> bills = ledger.bills(guest);
        if (bills.isEmpty()) {
            out(
                    LedgerJson.bill(ledger, Bill.empty(guest, ""), contacts),
                    ledger.isIncomplete()
                            ? "no bill is known for " + guest.label()
                            : guest.label() + " owes nothing"
                                    + (ledger.leads(guest).isEmpty() ? "" : " so far"));
        }
        for (Bill bill : bills) {
            if (json()) {
                out(GSON.toJson(LedgerJson.bill(ledger, bill, contacts)));
            } else {
                if (!bill.equals(bills.get(0))) {
                    out("");
                }
                LedgerTables.bill(ledger, bill).forEach(this::out);
            }
        }
        if (!json()) {
            LedgerTables.leads(ledger, guest).forEach(this::out);
        }
        if (!json() && !contacts.text(guest).isEmpty()) {
            out("Contact: " + contacts.text(guest));
        }
    }

    private void showUnpaid(Ledger ledger, GuestContacts contacts) {
        List<Bill> unpaid = ledger.unpaid();
        if (json()) {
            unpaid.forEach(bill -> out(GSON.toJson(LedgerJson.bill(ledger, bill, contacts))));
        } else if (unpaid.isEmpty() && ledger.isIncomplete()) {
            out("no unpaid bill is known");
        } else if (unpaid.isEmpty()) {
            out(ledger.bills().isEmpty() ? "there are no bills yet" : "all bills are paid");
        } else {
            LedgerTables.bills(ledger, unpaid, true, contacts).forEach(this::out);
            out(Plurals.count(unpaid.size(), "unpaid bill") + ", "
                    + LedgerTables.amounts(Ledger.totals(unpaid, Bill::balanceCents)) + " due");
        }
        if (!json() && ledger.leaderCount() > 0) {
            out(Plurals.count(ledger.leaderCount(), "guest is", "guests are")
                    + " winning open lots, which are on no bill yet");
        }
        completeness.warn(ledger);
    }

    private void save(AuctionHouse house, Ledger ledger, List<Bill> bills) {
        if (page != null) {
            String html = BillsPage.html(ledger, await(house.webDirectory()).event(), bills, LocalDate.now());
            files.save(context, page, ledger, () -> ExportFile.writePage(page, html, ExportFile.Readers.OWNER));
        }
    }
}
