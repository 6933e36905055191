package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.output.TerminalColumns;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "lots",
        description = {
            "Previews a list of lots as Gavel reads it. Needs no cluster and changes nothing.",
            "Reads CSV, TSV and xlsx files as spreadsheets save them. Columns are recognized by common headings, in any order."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node lots \"Silent auction.xlsx\"",
            "  gavel-node lots list.csv --column \"Price=ignore\" --column \"D=start price\"",
            "  gavel-node lots list.csv --json"
        })
public final class LotsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "the list of lots")
    Path file;

    @Mixin
    ListOptions reading;

    @Option(names = "--json", description = "print one JSON object for each lot")
    boolean json;

    @ParentCommand
    CommandContext context;

    @Override
    public Integer call() {
        LotList list = reading.read(file);
        if (json) {
            list.lots().forEach(lot -> context.lines().out(ClientCommand.GSON.toJson(toJson(lot))));
            list.report().forEach(context.lines()::err);
        } else {
            print(list);
        }
        return ExitCode.DONE;
    }

    private void print(LotList list) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of(
                "LOT", "TITLE", "START", "STEP", "RESERVE", "SELLER", "BUY NOW", "FIXED PRICE", "QUANTITY", "VALUE")));
        list.lots()
                .forEach(lot -> rows.add(List.of(
                        lot.lot(),
                        lot.title(),
                        TerminalColumns.amount(lot.startPriceCents()),
                        TerminalColumns.amount(lot.incrementCents()),
                        TerminalColumns.amount(lot.reserveCents()),
                        lot.seller() == null ? "" : lot.seller(),
                        TerminalColumns.amount(lot.buyNowCents()),
                        TerminalColumns.amount(lot.fixedPriceCents()),
                        lot.quantityText(),
                        TerminalColumns.amount(lot.valueCents()))));
        TerminalColumns.aligned(rows, 6).forEach(context.lines()::out);
        long sum = list.lots().stream()
                .filter(lot -> lot.startPriceCents() != null)
                .mapToLong(Lot::startPriceCents)
                .sum();
        context.lines().out("");
        context.lines().out(Plurals.count(list.lots().size(), "lot") + ", start prices total " + Money.format(sum));
        list.report().forEach(context.lines()::out);
    }

    private static JsonObject toJson(Lot lot) {
        JsonObject one = ClientCommand.GSON.toJsonTree(lot).getAsJsonObject();
        one.remove("row");
        return one;
    }
}
