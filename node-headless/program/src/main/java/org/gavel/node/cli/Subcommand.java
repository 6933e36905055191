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
import org.gavel.node.cli.admin.ShutdownCommand;
import org.gavel.node.cli.admin.StatusCommand;
import org.gavel.node.cli.bidding.BidCommand;
import org.gavel.node.cli.bidding.EndCommand;
import org.gavel.node.cli.bidding.JoinCommand;
import org.gavel.node.cli.bidding.LeaveCommand;
import org.gavel.node.cli.bidding.ListCommand;
import org.gavel.node.cli.bidding.StartCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.event.EventCommands;
import org.gavel.node.cli.faults.DegradeCommand;
import org.gavel.node.cli.faults.HealCommand;
import org.gavel.node.cli.faults.PartitionCommand;
import org.gavel.node.cli.faults.RestartCommand;
import org.gavel.node.cli.faults.UnplugCommand;
import org.gavel.node.cli.item.ItemCommands;
import org.gavel.node.cli.ledger.BidsCommand;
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
    NODE(Topic.AUCTIONS, Place.PROGRAM, "Run one or more server nodes"),
    LIST(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "List the items and the running auctions"),
    START(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Start an auction of one item"),
    JOIN(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Follow an auction until it closes"),
    BID(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Place a bid"),
    LEAVE(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Leave an auction"),
    END(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "End your auction early"),
    BIDS(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Show the history of an auction or a lot"),
    STATUS(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Show the ring, its leaders and the auctions"),
    CLIENT(Topic.AUCTIONS, Place.PROGRAM, "Open a shell for these commands"),
    ITEM(Topic.AUCTIONS, Place.ALSO_IN_SHELL, "Add, change, remove or import items"),
    DEMO(Topic.TEACHING, Place.PROGRAM, "Watch a failover on local nodes"),
    KILL(Topic.TEACHING, Place.ALSO_IN_SHELL, "Crash a node"),
    SHUTDOWN(Topic.TEACHING, Place.ALSO_IN_SHELL, "Shut a node down gracefully"),
    PAUSE(Topic.TEACHING, Place.ALSO_IN_SHELL, "Freeze a node for a while"),
    ISOLATE(Topic.TEACHING, Place.ALSO_IN_SHELL, "Cut a node off from the network for a while"),
    UNPLUG(Topic.TEACHING, Place.ALSO_IN_SHELL, "Fail a whole machine for a while"),
    PARTITION(Topic.TEACHING, Place.ALSO_IN_SHELL, "Split the network for a while"),
    DEGRADE(Topic.TEACHING, Place.ALSO_IN_SHELL, "Lose or delay a share of the datagrams"),
    RESTART(Topic.TEACHING, Place.ALSO_IN_SHELL, "Restart a node that is kept down"),
    HEAL(Topic.TEACHING, Place.ALSO_IN_SHELL, "End all injected faults"),
    EXPLAIN(Topic.TEACHING, Place.ALSO_IN_SHELL, "Explain how each leader was elected"),
    SIMULATE(Topic.TEACHING, Place.PROGRAM, "Test whole clusters on a simulated network"),
    BREAK_RULE(Topic.TEACHING, Place.PROGRAM, "Remove a protocol rule and see what fails"),
    CHECK_HISTORY(Topic.TEACHING, Place.PROGRAM, "Check a history for linearizability"),
    BENCH(Topic.TEACHING, Place.PROGRAM, "Measure throughput, latency and failover"),
    EVENT(Topic.SALES, Place.PROGRAM, "Host, join and manage an event"),
    LOTS(Topic.SALES, Place.PROGRAM, "Preview a list of lots"),
    SELL(Topic.SALES, Place.ALSO_IN_SHELL, "Start a live, timed or silent sale"),
    SALE(Topic.SALES, Place.ALSO_IN_SHELL, "Show the lots of a sale"),
    CLERK(Topic.SALES, Place.ALSO_IN_SHELL, "Run a sale as its clerk"),
    PICTURES(Topic.SALES, Place.ALSO_IN_SHELL, "Add photos to lots"),
    CARDS(Topic.SALES, Place.ALSO_IN_SHELL, "Save paddle cards or lot cards for printing"),
    WEB_ADDRESS(Topic.SALES, Place.ALSO_IN_SHELL, "Show the address and QR code for phones"),
    CANCEL(Topic.SALES, Place.ALSO_IN_SHELL, "Cancel a sale"),
    GUESTS(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "List, import or change guests"),
    CHECKOUT(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "Show a bill, and mark it paid or collected"),
    CHARGE(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "Add a donation or another extra to a bill"),
    CORRECT(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "Change who bought a lot or for how much"),
    RESULTS(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "Show or save the results and bills"),
    LEDGER(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "List corrections, charges and payments"),
    ERASE_NAMES(Topic.CHECKOUT, Place.ALSO_IN_SHELL, "Erase guests' names and contact details"),
    CLUSTERS(Topic.OPERATIONS, Place.ALSO_IN_SHELL, "List the clusters that answer"),
    PHRASE(Topic.OPERATIONS, Place.PROGRAM, "Generate a passphrase"),
    OPERATOR(Topic.OPERATIONS, Place.PROGRAM, "Become an operator of a secured cluster"),
    MOVE_NAME(Topic.OPERATIONS, Place.ALSO_IN_SHELL, "Transfer a name to another machine"),
    FORGET(Topic.OPERATIONS, Place.ALSO_IN_SHELL, "Remove a dead node permanently"),
    RECOVER(Topic.OPERATIONS, Place.ALSO_IN_SHELL, "Continue an auction from its best surviving replica"),
    RELEASE(Topic.OPERATIONS, Place.ALSO_IN_SHELL, "Abandon an auction whose nodes are lost"),
    LOG(Topic.OPERATIONS, Place.PROGRAM, "Inspect the logs in a node's data folder"),
    CATALOGUE(Topic.OPERATIONS, Place.PROGRAM, "Prepare and inspect a PostgreSQL catalogue"),
    CONFIG(Topic.PROGRAM, Place.PROGRAM, "Show the settings and where they come from"),
    COMPLETION(Topic.PROGRAM, Place.PROGRAM, "Print a completion script for bash or zsh"),
    HELP(Topic.PROGRAM, Place.PROGRAM, "Explain a command");

    /** The task under which the help lists a command. */
    enum Topic {
        AUCTIONS("Run and use auctions"),
        TEACHING("Study faults and elections"),
        SALES("Sell a list of lots"),
        CHECKOUT("Check out guests"),
        OPERATIONS("Operate a cluster"),
        PROGRAM("Get help and set up");

        private final String heading;

        Topic(String heading) {
            this.heading = heading;
        }

        String heading() {
            return heading;
        }
    }

    /** Says where a command can be typed. */
    private enum Place {
        PROGRAM,
        ALSO_IN_SHELL
    }

    private final Topic topic;
    private final Place place;
    private final String summary;

    Subcommand(Topic topic, Place place, String summary) {
        this.topic = topic;
        this.place = place;
        this.summary = summary;
    }

    Topic topic() {
        return topic;
    }

    /** Returns the command's line in the list of commands. */
    String summary() {
        return summary;
    }

    /** Returns the command that the first argument names, or null. */
    static Subcommand named(String... args) {
        for (Subcommand command : values()) {
            if (args.length > 0 && command.word().equalsIgnoreCase(args[0])) {
                return command;
            }
        }
        return null;
    }

    /** Returns the commands that a run with these arguments needs. The help and a mistaken first word need all. */
    static List<Subcommand> neededFor(String... args) {
        if (args.length == 1 && (args[0].equalsIgnoreCase("--version") || args[0].equalsIgnoreCase("-V"))) {
            return List.of();
        }
        Subcommand command = named(args);
        return command == null || command == HELP || command == COMPLETION ? List.of(values()) : List.of(command);
    }

    /** Returns the commands that the client's shell shares with the program. */
    static List<Subcommand> inShell() {
        return Stream.of(values()).filter(Subcommand::isInShell).toList();
    }

    boolean isInShell() {
        return place == Place.ALSO_IN_SHELL;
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
            case BIDS -> new BidsCommand();
            case LEAVE -> new LeaveCommand();
            case END -> new EndCommand();
            case KILL -> new KillCommand();
            case SHUTDOWN -> new ShutdownCommand();
            case PAUSE -> new PauseCommand();
            case ISOLATE -> new IsolateCommand();
            case UNPLUG -> new UnplugCommand();
            case PARTITION -> new PartitionCommand();
            case DEGRADE -> new DegradeCommand();
            case RESTART -> new RestartCommand();
            case HEAL -> new HealCommand();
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
