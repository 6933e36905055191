package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.util.Locale;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.Question;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.merge.LotChange;
import org.gavel.node.lists.merge.MergePlan;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;

/** Carries out {@code sell --into}: it shows what a list adds and changes, asks about any doubt, and sends the list. */
record SaleUpdate(AuctionHouse house, CommandContext context, String saleId, boolean json) {
    /**
     * Merges a list into the sale.
     *
     * @param report prints how the list was read, once the sale has been found
     */
    void run(LotList list, Runnable report, boolean dryRun, boolean confirmed) {
        SaleInfo sale = unfinishedSale();
        MergePlan plan = plan(sale, list);
        report.run();
        list.noteFor(sale.way()).ifPresent(context.lines()::err);
        if (!json) {
            plan.lines().forEach(line -> context.lines().out(PlainText.line(line)));
        }
        Assessment assessment = plan.entry().assess(AmountNotation.TERMINAL);
        if (dryRun) {
            assessment.doubts().forEach(doubt -> context.lines().err(PlainText.line(doubt.sentence())));
            print(plan, false, plan.summary() + "; this was a dry run, so " + saleId + " is unchanged");
            return;
        }
        Question.confirm(context, confirmed, plan.entry());
        if (!confirmed && assessment.isDoubtful() && !plan.covers(plan(unfinishedSale(), list))) {
            throw new RefusedException(
                    saleId + " got new bids or changes to its lots meanwhile, so the list was not sent; "
                            + "run the command again to see what it would change");
        }
        ClientCommand.await(ClerkCommands.require(house, saleId, plan.command()));
        print(plan, true, saleId + " was updated: " + plan.added() + " added, " + plan.changed() + " changed");
    }

    private static MergePlan plan(SaleInfo sale, LotList list) {
        try {
            return MergePlan.of(sale, list, Money::format);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, PlainText.line(e.getMessage()), e);
        }
    }

    private SaleInfo unfinishedSale() {
        SaleInfo sale = ClientCommand.await(house.sale(saleId));
        if (sale.phase() == SalePhase.FINISHED) {
            throw new RefusedException(saleId + " is finished; sell these lots in a new sale");
        }
        return new ClerkLedger(house).withLeadersNamed(sale);
    }

    private void print(MergePlan plan, boolean applied, String line) {
        JsonObject result = Json.object(
                "saleId",
                saleId,
                "applied",
                applied,
                "added",
                plan.added(),
                "changed",
                plan.changed(),
                "lots",
                Json.array(plan.changes(), SaleUpdate::toJson));
        context.lines().out(json ? ClientCommand.GSON.toJson(result) : PlainText.line(line));
    }

    private static JsonObject toJson(LotChange change) {
        return Json.object(
                "lot",
                change.lot().number(),
                "title",
                change.lot().title(),
                "effect",
                change.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                "details",
                ClientCommand.GSON.toJsonTree(change.details()));
    }
}
