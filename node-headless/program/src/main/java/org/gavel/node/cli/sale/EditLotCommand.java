package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.lists.merge.LotEdit;
import org.gavel.node.lists.merge.LotPart;
import org.gavel.node.lists.merge.LotRemoval;
import org.gavel.node.lists.merge.MergePlan;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.pictures.PicturePublisher;
import org.gavel.node.pictures.PictureReport;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds, changes or removes one lot of a sale, as the app's lot editor does. */
@Command(
        name = "lot",
        description =
                "Adds, changes or removes one lot of a sale. What you leave out stays, and an empty value removes it.",
        footer = {
            "",
            "Examples:",
            "  gavel-node event lot evening-1 --title Quilt --start-price 40 --event Fair",
            "  gavel-node event lot evening-1 --lot 12 --photo quilt.jpg --event Fair",
            "  gavel-node event lot evening-1 --lot 12 --remove --event Fair"
        })
public final class EditLotCommand extends BidderCommand {
    @Parameters(paramLabel = "AUCTION", description = "the sale's ID or title")
    String saleId;

    @Option(names = "--lot", paramLabel = "LOT", description = "the lot's number (default: a new lot after the last)")
    String number;

    @Option(names = "--title", paramLabel = "TEXT", description = "the title that bidders see")
    String title;

    @Option(names = "--description", paramLabel = "TEXT", description = "what bidders should know")
    String description;

    @Option(names = "--seller", paramLabel = "NAME", description = "the donor or seller")
    String seller;

    @Option(names = "--category", paramLabel = "TEXT", description = "the group under which guests find the lot")
    String category;

    @Option(
            names = "--start-price",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "the lowest first bid")
    String startPrice;

    @Option(
            names = "--increment",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "the step between bids")
    String increment;

    @Option(
            names = "--reserve",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "the lowest price at which the lot is sold")
    String reserve;

    @Option(
            names = "--buy-now",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "the price at which a bidder can buy the lot at once")
    String buyNow;

    @Option(
            names = "--fixed-price",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "the price at which many can buy it, in place of bids")
    String fixedPrice;

    @Option(
            names = "--value",
            paramLabel = "AMOUNT",
            preprocessor = AmountConverter.class,
            description = "what the lot is worth, for the bill")
    String value;

    @Option(names = "--quantity", paramLabel = "N", description = "how many can be bought at the fixed price")
    String quantity;

    @Option(names = "--photo", paramLabel = "FILE", description = "the lot's picture: JPEG, PNG, GIF or BMP")
    Path photo;

    @Option(names = "--remove", description = "delete the lot, or withdraw it if the sale has begun")
    boolean remove;

    @Option(
            names = "--yes",
            description =
                    "do not ask, even if the lot lacks a start price, or has a bid and is removed or becomes a different thing")
    boolean yes;

    @Override
    public int run(AuctionHouse house) {
        Map<LotPart, String> typed = typed();
        boolean edits = !typed.isEmpty() || photo != null;
        if (remove && (edits || number == null)) {
            throw CliException.usage("--remove needs --lot, and nothing else about the lot");
        }
        if (!remove && !edits) {
            throw CliException.usage("say what to do, such as --title Quilt, --photo quilt.jpg or --remove");
        }
        if (photo != null) {
            PictureCalls.requirePicture(photo);
        }
        SaleInfo sale = await(ClerkCommands.read(house, saleId));
        return remove ? remove(house, sale) : edit(house, sale, typed);
    }

    private Map<LotPart, String> typed() {
        Map<LotPart, String> typed = new EnumMap<>(LotPart.class);
        for (LotPart part : LotPart.values()) {
            typed.computeIfAbsent(part, any -> switch (part) {
                case TITLE -> title;
                case DESCRIPTION -> description;
                case SELLER -> seller;
                case CATEGORY -> category;
                case START_PRICE -> startPrice;
                case INCREMENT -> increment;
                case RESERVE -> reserve;
                case BUY_NOW -> buyNow;
                case FIXED_PRICE -> fixedPrice;
                case QUANTITY -> quantity;
                case VALUE -> value;
            });
        }
        return typed;
    }

    private int remove(AuctionHouse house, SaleInfo sale) {
        LotRemoval removal = LotRemoval.of(sale, sale.lotNumber(number));
        Question.confirm(context, yes, removal.entry());
        await(removal.send(house));
        print(removal.lot().lot(), removal.lot().title(), removal.deletes() ? "removed" : "withdrawn", false);
        return ExitCode.DONE;
    }

    private int edit(AuctionHouse house, SaleInfo sale, Map<LotPart, String> typed) {
        String chosen = number == null ? LotEdit.nextNumber(sale) : sale.lotNumber(number);
        SaleLot before = sale.listed(chosen);
        if (before == null && title == null) {
            throw CliException.usage(
                    saleId + " has no lot " + chosen + "; name another with --lot, or give a new lot its --title");
        }
        LotEdit edit;
        try {
            edit = new LotEdit(chosen, before, typed, sale.currency(), AmountNotation.TERMINAL);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, PlainText.line(e.getMessage()), e);
        }
        PictureCalls pictures = new PictureCalls(house, context, json());
        if (photo != null) {
            pictures.call(PicturePublisher::requireWebNodes);
        }
        MergePlan plan =
                edit.plan(seller == null ? sale : new ClerkLedger(house).withLeadersNamed(sale), Money::format);
        Question.confirm(context, yes, plan.entry());
        SaleLot lot = await(edit.send(house, sale));
        boolean pictured = photo != null && publish(pictures, lot);
        print(
                lot.number(),
                lot.title(),
                before == null ? "added" : lot.equals(before) && !pictured ? "unchanged" : "changed",
                pictured);
        return photo == null || pictured ? ExitCode.DONE : ExitCode.USAGE;
    }

    private boolean publish(PictureCalls pictures, SaleLot lot) {
        PictureReport report = pictures.call(publisher -> publisher.publishFile(saleId, lot.number(), photo));
        report.problems().forEach(problem -> context.lines().err(PlainText.line(problem)));
        return report.given() > 0;
    }

    private void print(String lot, String lotTitle, String effect, boolean pictured) {
        JsonObject json =
                Json.object("saleId", saleId, "lot", lot, "title", lotTitle, "effect", effect, "photo", pictured);
        out(json, saleId + ": lot " + lot + " " + lotTitle + " was " + effect + (pictured ? ", with its photo" : ""));
    }
}
