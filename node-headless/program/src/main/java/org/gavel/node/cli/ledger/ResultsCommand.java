package org.gavel.node.cli.ledger;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.gavel.node.cli.command.PersonalCommand;
import org.gavel.node.cli.options.PremiumConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.results.BidsSheet;
import org.gavel.node.results.BillsPage;
import org.gavel.node.results.ExportFile;
import org.gavel.node.results.Report;
import org.gavel.node.results.ResultsFile;
import org.gavel.protocol.ledger.Bill;
import org.gavel.protocol.ledger.GrandTotal;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.ResultRow;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.web.GuestContacts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and saves the results of the event, or of one sale. */
@Command(
        name = "results",
        description = {
            "Shows what was sold, to whom, and what each bidder has to pay, with all corrections.",
            "Running sales are included. Without a quorum, it shows what is known and exits with 5."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node results",
            "  gavel-node results --totals",
            "  gavel-node results --save results.xlsx --bills bills.html"
        })
public final class ResultsCommand extends PersonalCommand {
    @Parameters(paramLabel = "AUCTION", arity = "0..1", description = "show only this sale")
    String sale;

    @Option(
            names = "--premium",
            paramLabel = "PERCENT",
            converter = PremiumConverter.class,
            defaultValue = "0",
            description =
                    "the buyer's premium on single items, 0 to 100 with up to one decimal; a sale of many lots has its own (default: ${DEFAULT-VALUE})")
    int premiumPermille;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "also save the results as a spreadsheet: .xlsx, or .csv in this computer's regional format")
    Path save;

    @Option(
            names = "--bills",
            paramLabel = "FILE",
            description = "also save the bills as an .html file to print from a browser, one page per bidder")
    Path bills;

    @Option(names = "--totals", description = "show only what the event has raised, by payment method and by donor")
    boolean totals;

    @Mixin
    FileSaver files;

    @Override
    public int run(AuctionHouse house) {
        if (totals && sale != null) {
            throw CliException.usage("payments belong to the whole event; use --totals without a sale");
        }
        Ledger charged = await(house.ledger());
        Ledger ledger = charged.withSinglePremium(premiumPermille);
        if (bills != null && !ledger.rows().equals(charged.rows())) {
            throw CliException.usage(
                    "these bills would differ from the checkout, which does not charge --premium. Leave"
                            + " --premium out; to charge one, add it to each bill with 'charge'.");
        }
        completeness.note(sale == null || bills != null ? ledger.gaps() : ledger.gapsOf(sale));
        if (sale != null
                && ledger.sales().stream().noneMatch(one -> one.saleId().equals(sale))) {
            await(house.sale(sale)); // The cluster's refusal lets the caller resolve a title or suggest an ID.
        }
        Report report = sale == null ? Report.ofEvent(ledger) : Report.ofSale(ledger, sale);
        files.check(context, save, ExportFile.Kind.SPREADSHEET);
        files.check(context, bills, ExportFile.Kind.PAGE);
        if (totals) {
            printTotals(report.totals(), ledger);
        } else if (json()) {
            report.rows().stream().filter(ResultRow::isSold).forEach(row -> out(GSON.toJson(LedgerJson.purchase(row))));
        } else {
            print(ledger, report);
        }
        warn(ledger);
        if (save != null) {
            Report saved = report.withContacts(await(house.visibleContacts()));
            BidsSheet bids = await(BidsSheet.read(house, ledger, sale, save));
            files.save(
                    context,
                    save,
                    ledger,
                    () -> ResultsFile.write(save, saved, bids, Locale.getDefault(Locale.Category.FORMAT)));
        }
        if (bills != null) {
            String page =
                    BillsPage.html(ledger, await(house.webDirectory()).event(), billsToPrint(ledger), LocalDate.now());
            files.save(context, bills, ledger, () -> ExportFile.writePage(bills, page, ExportFile.Readers.OWNER));
        }
        return ExitCode.DONE;
    }

    /** A guest gets one bill for the event, so a sale only selects whose bills are printed. */
    private List<Bill> billsToPrint(Ledger ledger) {
        return ledger.bills().stream()
                .filter(bill -> sale == null
                        || bill.purchases().stream()
                                .anyMatch(row -> row.saleId().equals(sale)))
                .toList();
    }

    private void print(Ledger ledger, Report report) {
        if (report.rows().isEmpty() && completeness.isIncomplete()) {
            out("no result is known");
        } else if (report.rows().isEmpty()) {
            out(sale == null ? "no auction has ended yet" : "no lot of " + sale + " has ended yet");
        } else {
            LedgerTables.results(ledger, report.rows()).forEach(this::out);
            if (report.pending() > 0) {
                out(Plurals.count(report.pending(), "lot") + " still waiting or open");
            }
        }
        if (!report.bills().isEmpty()) {
            out("");
            LedgerTables.bills(ledger, report.bills(), report.withPayments(), GuestContacts.NONE)
                    .forEach(this::out);
        }
        report.totals().forEach(total -> out(LedgerTables.raised(total)));
    }

    private void printTotals(List<GrandTotal> all, Ledger ledger) {
        if (json()) {
            all.forEach(total -> out(GSON.toJson(LedgerJson.total(total))));
        } else if (all.isEmpty()) {
            out(completeness.isIncomplete() ? "no sale or charge is known" : "nothing has been sold or charged yet");
        } else {
            for (GrandTotal total : all) {
                if (total != all.get(0)) {
                    out("");
                }
                LedgerTables.breakdown(total, new SellerNames(ledger)).forEach(this::out);
            }
        }
    }

    private void warn(Ledger ledger) {
        ledger.sales().stream()
                .map(SaleResult::saleId)
                .filter(id -> ledger.isExcluded(id) && (sale == null ? !ledger.isCancelled(id) : sale.equals(id)))
                .forEach(id -> context.lines()
                        .err(id + (ledger.isCancelled(id) ? " is cancelled" : " is left out of the bills")
                                + "; 'ledger --include " + id + "' takes it back in"));
        completeness.warn(ledger);
    }
}
