package org.gavel.node.cli;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.gavel.node.cli.admin.CatalogueCommand;
import org.gavel.node.cli.admin.ClustersCommand;
import org.gavel.node.cli.admin.CompletionCommand;
import org.gavel.node.cli.admin.ConfigCommand;
import org.gavel.node.cli.admin.ExplainCommand;
import org.gavel.node.cli.admin.ForgetCommand;
import org.gavel.node.cli.admin.IsolateCommand;
import org.gavel.node.cli.admin.KillCommand;
import org.gavel.node.cli.admin.LogCommand;
import org.gavel.node.cli.admin.MoveNameCommand;
import org.gavel.node.cli.admin.NodeCommand;
import org.gavel.node.cli.admin.OperatorCommand;
import org.gavel.node.cli.admin.PauseCommand;
import org.gavel.node.cli.admin.PhraseCommand;
import org.gavel.node.cli.admin.RecoverCommand;
import org.gavel.node.cli.admin.ReleaseCommand;
import org.gavel.node.cli.admin.StatusCommand;
import org.gavel.node.cli.bidding.BidCommand;
import org.gavel.node.cli.bidding.JoinCommand;
import org.gavel.node.cli.bidding.LeaveCommand;
import org.gavel.node.cli.bidding.ListCommand;
import org.gavel.node.cli.bidding.StartCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.event.EventCommands;
import org.gavel.node.cli.item.ItemCommands;
import org.gavel.node.cli.ledger.CancelCommand;
import org.gavel.node.cli.ledger.CardsCommand;
import org.gavel.node.cli.ledger.ChargeCommand;
import org.gavel.node.cli.ledger.CheckoutCommand;
import org.gavel.node.cli.ledger.CorrectCommand;
import org.gavel.node.cli.ledger.EraseNamesCommand;
import org.gavel.node.cli.ledger.GuestsCommand;
import org.gavel.node.cli.ledger.LedgerCommand;
import org.gavel.node.cli.ledger.ResultsCommand;
import org.gavel.node.cli.ledger.WebAddressCommand;
import org.gavel.node.cli.sale.ClerkCommand;
import org.gavel.node.cli.sale.LotsCommand;
import org.gavel.node.cli.sale.PicturesCommand;
import org.gavel.node.cli.sale.SaleCommand;
import org.gavel.node.cli.sale.SellCommand;
import org.gavel.node.cli.shell.ShellCommand;
import org.gavel.node.cli.verification.BreakRuleCommand;
import org.gavel.node.cli.verification.CheckHistoryCommand;
import org.gavel.node.cli.verification.SimulateCommand;
import org.gavel.node.tools.bench.BenchCommand;
import org.gavel.node.tools.demo.DemoCommand;
import picocli.CommandLine.HelpCommand;

/**
 * The program's commands, in the order of the help. Loading and inspecting all of them takes longer than most of them
 * run, so a run creates only the one that it names.
 */
enum Subcommand {
    NODE(Place.PROGRAM),
    EVENT(Place.PROGRAM),
    STATUS(Place.ALSO_IN_SHELL),
    CLIENT(Place.PROGRAM),
    CLUSTERS(Place.ALSO_IN_SHELL),
    LIST(Place.ALSO_IN_SHELL),
    START(Place.ALSO_IN_SHELL),
    JOIN(Place.ALSO_IN_SHELL),
    BID(Place.ALSO_IN_SHELL),
    LEAVE(Place.ALSO_IN_SHELL),
    KILL(Place.ALSO_IN_SHELL),
    PAUSE(Place.ALSO_IN_SHELL),
    ISOLATE(Place.ALSO_IN_SHELL),
    FORGET(Place.ALSO_IN_SHELL),
    RECOVER(Place.ALSO_IN_SHELL),
    RELEASE(Place.ALSO_IN_SHELL),
    MOVE_NAME(Place.ALSO_IN_SHELL),
    SELL(Place.ALSO_IN_SHELL),
    SALE(Place.ALSO_IN_SHELL),
    CLERK(Place.ALSO_IN_SHELL),
    CANCEL(Place.ALSO_IN_SHELL),
    RESULTS(Place.ALSO_IN_SHELL),
    CORRECT(Place.ALSO_IN_SHELL),
    CHECKOUT(Place.ALSO_IN_SHELL),
    GUESTS(Place.ALSO_IN_SHELL),
    CHARGE(Place.ALSO_IN_SHELL),
    LEDGER(Place.ALSO_IN_SHELL),
    CARDS(Place.ALSO_IN_SHELL),
    PICTURES(Place.ALSO_IN_SHELL),
    WEB_ADDRESS(Place.ALSO_IN_SHELL),
    ERASE_NAMES(Place.ALSO_IN_SHELL),
    EXPLAIN(Place.ALSO_IN_SHELL),
    ITEM(Place.ALSO_IN_SHELL),
    DEMO(Place.PROGRAM),
    BENCH(Place.PROGRAM),
    PHRASE(Place.PROGRAM),
    OPERATOR(Place.PROGRAM),
    LOTS(Place.PROGRAM),
    CATALOGUE(Place.PROGRAM),
    CHECK_HISTORY(Place.PROGRAM),
    LOG(Place.PROGRAM),
    SIMULATE(Place.PROGRAM),
    BREAK_RULE(Place.PROGRAM),
    CONFIG(Place.PROGRAM),
    COMPLETION(Place.PROGRAM),
    HELP(Place.PROGRAM);

    /** Says where a command can be typed. */
    private enum Place {
        PROGRAM,
        ALSO_IN_SHELL
    }

    private final Place place;

    Subcommand(Place place) {
        this.place = place;
    }

    /** Returns the commands that a run with these arguments needs. The help and a mistaken first word need all. */
    static List<Subcommand> neededFor(String... args) {
        for (Subcommand command : values()) {
            if (args.length > 0
                    && command.word().equalsIgnoreCase(args[0])
                    && command != HELP
                    && command != COMPLETION) {
                return List.of(command);
            }
        }
        return List.of(values());
    }

    /** Returns the commands that the client's shell shares with the program. */
    static List<Subcommand> inShell() {
        return Stream.of(values())
                .filter(command -> command.place == Place.ALSO_IN_SHELL)
                .toList();
    }

    /** Returns the word that selects this command. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Creates the object that picocli fills and runs. Unlike a constructor reference, a case loads no class early. */
    Object create(CommandContext context) {
        return switch (this) {
            case NODE -> new NodeCommand();
            case EVENT -> EventCommands.group(context);
            case STATUS -> new StatusCommand();
            case CLIENT -> new ShellCommand(new GavelNode.Syntax());
            case CLUSTERS -> new ClustersCommand();
            case LIST -> new ListCommand();
            case START -> new StartCommand();
            case JOIN -> new JoinCommand();
            case BID -> new BidCommand();
            case LEAVE -> new LeaveCommand();
            case KILL -> new KillCommand();
            case PAUSE -> new PauseCommand();
            case ISOLATE -> new IsolateCommand();
            case FORGET -> new ForgetCommand();
            case RECOVER -> new RecoverCommand();
            case RELEASE -> new ReleaseCommand();
            case MOVE_NAME -> new MoveNameCommand();
            case SELL -> new SellCommand();
            case SALE -> new SaleCommand();
            case CLERK -> new ClerkCommand();
            case CANCEL -> new CancelCommand();
            case RESULTS -> new ResultsCommand();
            case CORRECT -> new CorrectCommand();
            case CHECKOUT -> new CheckoutCommand();
            case GUESTS -> new GuestsCommand();
            case CHARGE -> new ChargeCommand();
            case LEDGER -> new LedgerCommand();
            case CARDS -> new CardsCommand();
            case PICTURES -> new PicturesCommand();
            case WEB_ADDRESS -> new WebAddressCommand();
            case ERASE_NAMES -> new EraseNamesCommand();
            case EXPLAIN -> new ExplainCommand();
            case ITEM -> ItemCommands.group(context);
            case DEMO -> new DemoCommand(context.lines()::out, context.interactive(), context.environment());
            case BENCH -> new BenchCommand(context.lines()::out);
            case PHRASE -> new PhraseCommand();
            case OPERATOR -> new OperatorCommand();
            case LOTS -> new LotsCommand();
            case CATALOGUE -> new CatalogueCommand();
            case CHECK_HISTORY -> new CheckHistoryCommand();
            case LOG -> new LogCommand();
            case SIMULATE -> new SimulateCommand();
            case BREAK_RULE -> new BreakRuleCommand();
            case CONFIG -> new ConfigCommand();
            case COMPLETION -> new CompletionCommand();
            case HELP -> new HelpCommand();
        };
    }
}
