package org.gavel.node.cli.sale;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.command.MachineWarning;
import org.gavel.node.cli.command.Question;
import org.gavel.node.cli.options.DurationConverter;
import org.gavel.node.cli.options.PremiumConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.LotList;
import org.gavel.node.lists.merge.SaleOpening;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.pictures.PictureFolder;
import org.gavel.node.system.SystemText;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.TypedAmount;
import org.gavel.protocol.text.Plurals;
import org.gavel.protocol.wire.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "sell",
        description = {
            "Sells a list of lots in one sale: live (run by a clerk), timed (one lot after another, each for a fixed time) or silent (all lots open at once).",
            "Preview the list with 'gavel-node lots FILE'."
        },
        footer = {
            "",
            "Examples:",
            "  gavel-node sell \"Silent auction.xlsx\" --way silent --each 2h --stagger 30s",
            "  gavel-node sell list.csv --way silent --closes 21:30",
            "  gavel-node sell list.csv --way live --premium 10",
            "  # Late lots and corrections:",
            "  gavel-node sell list.csv --into evening-1"
        })
public final class SellCommand extends BidderCommand {
    private static final String DEFAULT_NAME = "sale";
    private static final long DEFAULT_TIMED_LOT_MS = 60_000;

    @Parameters(paramLabel = "FILE", description = "the list of lots: CSV, TSV or xlsx")
    Path file;

    @Option(names = "--way", paramLabel = "WAY", description = "the kind of sale: live, timed or silent")
    SaleWay way;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            defaultValue = DEFAULT_NAME,
            description =
                    "a short name for the sale's ID; 'evening' gives an ID such as evening-1 (default: ${DEFAULT-VALUE})")
    String name;

    @Option(
            names = "--title",
            paramLabel = "TEXT",
            description = "the title that bidders see (default: the file's name)")
    String title;

    @Option(
            names = "--each",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            preprocessor = DurationConverter.class,
            description =
                    "how long each lot is open; a silent sale needs this or --closes (default for a timed sale: 60s)")
    Long eachMs;

    @Option(
            names = "--closes",
            paramLabel = "TIME",
            description =
                    "when a silent sale closes, such as 21:30, 9:30pm or \"14 March 21:30\"; a break or an outage postpones it")
    String closes;

    @Option(
            names = "--stagger",
            paramLabel = "TIME",
            converter = DurationConverter.OrZero.class,
            preprocessor = DurationConverter.OrZero.class,
            defaultValue = "0s",
            description =
                    "in a silent sale, the time between the end of one lot and the end of the next (default: ${DEFAULT-VALUE})")
    long staggerMs;

    @Option(
            names = "--soft-close",
            paramLabel = "TIME",
            converter = DurationConverter.OrZero.class,
            preprocessor = DurationConverter.OrZero.class,
            defaultValue = "30s",
            description =
                    "a bid within this time of a lot's end keeps the lot open for this long again; 0s turns this off (default: ${DEFAULT-VALUE})")
    long softCloseMs;

    @Option(
            names = "--premium",
            paramLabel = "PERCENT",
            converter = PremiumConverter.class,
            defaultValue = "0",
            description = "the buyer's premium, added to each price (default: ${DEFAULT-VALUE})")
    int premiumPermille;

    @Option(
            names = "--currency",
            paramLabel = "SIGN",
            defaultValue = "",
            description = "the sale's currency, such as EUR (default: the event's, or else the list's)")
    String currency;

    @Option(
            names = "--steps",
            paramLabel = "FROM:STEP",
            split = ",",
            description =
                    "bid increments by price: 0:1,20:2,100:5 means 1 from a price of 0, 2 from 20 and 5 from 100 (default: about a tenth of the price)")
    List<String> steps = List.of();

    @Option(
            names = "--pictures",
            paramLabel = "FOLDER",
            description = "the lots' pictures for phones, named by lot number, by title or by the list's photo column")
    Path pictureFolder;

    @Option(names = "--prepare", description = "create the sale without opening it; 'clerk SALE begin' opens it")
    boolean prepare;

    @Option(
            names = "--into",
            paramLabel = "SALE",
            description = "add these lots to an existing sale, or correct its lots; its title and terms stay")
    String into;

    @Option(names = "--dry-run", description = "with --into, show what would be added and changed, and send nothing")
    boolean dryRun;

    @Option(
            names = "--yes",
            description =
                    "do not ask, even if lots lack a start price, the encoding is a guess, or a lot with a bid becomes a different thing")
    boolean yes;

    @Spec
    CommandSpec command;

    @Mixin
    ListOptions reading;

    @Override
    public int run(AuctionHouse house) {
        LotList list = reading.read(file);
        PictureCalls pictures = new PictureCalls(house, context, json());
        Optional<PictureFolder> folder = Optional.ofNullable(pictureFolder).map(pictures::prepare);
        if (into != null) {
            requireSameTerms(await(house.sale(into)));
            new SaleUpdate(house, context, into, json()).run(list, () -> printReport(list), dryRun, yes);
            folder.filter(files -> !dryRun).ifPresent(files -> pictures.print(pictures.publish(into, files)));
            return ExitCode.DONE;
        }
        if (dryRun) {
            throw CliException.usage("--dry-run needs --into; 'gavel-node lots FILE' previews the list of a new sale");
        }
        OptionalLong closesAtMs = closesAtMs();
        if (way == null) {
            throw CliException.usage(
                    "choose the kind of sale: --way live (run by a clerk), timed (one lot after another) or silent (all lots open at once)");
        }
        if (eachMs == null && closes == null && way == SaleWay.SILENT) {
            throw CliException.usage(
                    "a silent sale needs a duration, such as --each 2h, or a closing time, such as --closes 21:30");
        }
        long openMs = eachMs == null ? DEFAULT_TIMED_LOT_MS : eachMs;
        String shown = title != null ? title : file.getFileName().toString().replaceFirst("\\.[^.]*$", "");
        SaleTerms terms = new SaleTerms(way, openMs, staggerMs, softCloseMs, premiumPermille, currency, steps());
        String id = id();
        Item.ofSale(id, shown, terms).complaint().ifPresent(complaint -> {
            throw CliException.usage(complaint);
        });
        ListOptions.requireClear(list, () -> currency.isBlank() ? clusterCurrency(house) : currency);
        SaleRequest request = SaleRequest.of(id, shown, terms).listedIn(namedCurrency(list));
        printReport(list);
        list.noteFor(way).ifPresent(context.lines()::err);
        Question.confirm(context, yes, list.entry());
        try {
            open(house, request, closesAtMs, list, pictures, folder);
        } catch (NoAnswerException e) {
            throw new NoAnswerException(e.getMessage()
                    + "; run the same command again now, which completes this sale and creates no second one unless"
                    + " this one has ended");
        }
        if (!json()) {
            MachineWarning.print(house, context.lines());
        }
        return ExitCode.DONE;
    }

    /** Reads {@code --closes}, which implies a silent sale. */
    private OptionalLong closesAtMs() {
        if (closes == null) {
            return OptionalLong.empty();
        }
        if (way != null && way != SaleWay.SILENT) {
            throw CliException.usage("only a silent sale has a closing time; leave out --closes, or use --way silent");
        }
        if (eachMs != null) {
            throw CliException.usage("give either --each or --closes");
        }
        way = SaleWay.SILENT;
        try {
            return OptionalLong.of(ClosingSentences.parse(closes, ZonedDateTime.now()));
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, "--closes: " + e.getMessage(), e);
        }
    }

    private void open(
            AuctionHouse house,
            SaleRequest request,
            OptionalLong closesAtMs,
            LotList list,
            PictureCalls pictures,
            Optional<PictureFolder> folder) {
        List<SaleLot> lots = list.lots().stream().map(Lot::toSell).toList();
        SaleOpening sale = await(SaleOpening.start(house, request, lots));
        if (sale.stage() == SaleOpening.Stage.BEGUN || sale.stage() == SaleOpening.Stage.LISTED && prepare) {
            if (sale.stage() == SaleOpening.Stage.LISTED) { // An earlier attempt may have stopped before the pictures.
                folder.ifPresent(
                        files -> pictures.publishOrWarn(sale.saleId(), files).run());
            }
            throw new RefusedException("this sale already exists and is complete (" + sale.saleId()
                    + "); a second one needs another name");
        }
        if (closesAtMs.isPresent()) { // It precedes the lots, so a sale that has its lots is complete.
            await(ClerkCommands.require(house, sale.saleId(), SaleWord.closes(closesAtMs.getAsLong())));
        }
        if (sale.stage() == SaleOpening.Stage.CREATED) {
            sendLotsOrEnd(house, sale.saleId(), SaleWord.lots(lots).in(request.listedCurrency()));
        }
        // The pictures come first, so that no lot's time runs while they are scaled.
        Optional<Runnable> pictureResult = folder.map(files -> pictures.publishOrWarn(sale.saleId(), files));
        if (!prepare) {
            await(ClerkCommands.require(house, sale.saleId(), SaleWord.begin()));
        }
        print(sale, list, request.terms().eachMs(), closesAtMs);
        pictureResult.ifPresent(Runnable::run);
    }

    /** A sale keeps its name, title and terms, so with {@code --into} an option may only repeat them. */
    private void requireSameTerms(SaleInfo sale) {
        if (closes != null) {
            throw CliException.usage(
                    "--into changes only the lots; 'clerk " + sale.saleId() + " closes TIME' moves the closing time");
        }
        SaleTerms terms = sale.terms();
        Map<String, Boolean> same = new LinkedHashMap<>();
        same.put("--way", way == terms.way());
        same.put("--name", sale.saleId().matches(Pattern.quote(id()) + "-\\d+"));
        same.put("--title", sale.title().equals(title));
        same.put("--each", Objects.equals(eachMs, terms.eachMs()));
        same.put("--stagger", staggerMs == terms.staggerMs());
        same.put("--soft-close", softCloseMs == terms.softCloseMs());
        same.put("--premium", premiumPermille == terms.premiumPermille());
        same.put("--currency", Currencies.isSpelling(currency, terms.currency()));
        same.put("--steps", steps().equals(terms.steps()));
        // Only a silent sale that has begun opens late lots by itself.
        same.put("--prepare", terms.way() != SaleWay.SILENT || sale.phase() == SalePhase.PREPARED);
        String differing = same.keySet().stream()
                .filter(option -> command.commandLine().getParseResult().hasMatchedOption(option) && !same.get(option))
                .collect(Collectors.joining(", "));
        if (!differing.isEmpty()) {
            throw new RefusedException("--into changes only the lots, and " + sale.saleId() + " differs in " + differing
                    + ", so nothing was changed; leave that out, or sell the lots in a new sale without --into"
                    + " ('clerk " + sale.saleId() + " end' ends this one)");
        }
    }

    private String id() {
        return name.strip().toLowerCase(Locale.ROOT).replaceAll("\\s+", "-");
    }

    /** Ends the new sale if it refuses its lots, because an empty sale would keep its name and its nodes. */
    private static void sendLotsOrEnd(AuctionHouse house, String sale, SaleWord lots) {
        try {
            await(ClerkCommands.require(house, sale, lots));
        } catch (RefusedException refusal) {
            await(house.say(sale, SaleWord.end()).exceptionally(failure -> null));
            throw refusal;
        }
    }

    private void print(SaleOpening started, LotList list, long openMs, OptionalLong closesAtMs) {
        JsonObject json = Json.object(
                "saleId",
                started.saleId(),
                "group",
                started.group(),
                "way",
                way.word(),
                "lots",
                list.lots().size(),
                "closesAtMs",
                closesAtMs.isPresent() ? closesAtMs.getAsLong() : null);
        String what =
                "sale " + started.saleId() + ": " + Plurals.count(list.lots().size(), "lot, ", "lots, ") + way.word()
                        + (closesAtMs.isPresent()
                                ? ", closes at " + ClosingSentences.time(closesAtMs.getAsLong(), ZonedDateTime.now())
                                : "");
        String next = prepare
                ? "; 'clerk " + started.saleId() + " begin' opens it"
                : way == SaleWay.LIVE
                        ? "; 'clerk " + started.saleId() + "' lets you run it"
                        : closesAtMs.isPresent() ? "" : "; the first lot is open for " + Durations.clock(openMs);
        out(json, what + next);
    }

    private void printReport(LotList list) {
        list.reportBesideDoubts().forEach(note -> context.lines().err(SystemText.name(file) + ": " + note));
    }

    /** Returns the currency that the list and {@code --steps} name, which the manager compares with the sale's. */
    private String namedCurrency(LotList list) {
        Stream<String> ofSteps = steps.stream()
                .flatMap(row -> Stream.of(row.split(":", 2)))
                .map(amount -> TypedAmount.parse(amount).currency());
        try {
            return Currencies.common(
                    Stream.concat(Stream.of(list.currency()), ofSteps).toList());
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, "--steps: " + e.getMessage(), e);
        }
    }

    private Steps steps() {
        List<Steps.Step> table = new ArrayList<>();
        for (String row : steps) {
            String[] parts = row.split(":", 2);
            if (parts.length < 2) {
                throw CliException.usage(
                        "--steps must be pairs of price and increment, such as 0:1,20:2,100:5, not '" + row + "'");
            }
            try {
                table.add(new Steps.Step(
                        TypedAmount.parse(parts[0]).cents(),
                        TypedAmount.parse(parts[1]).cents()));
            } catch (IllegalArgumentException e) {
                throw new CliException(ExitCode.USAGE, "--steps: " + e.getMessage(), e);
            }
        }
        return new Steps(table);
    }
}
