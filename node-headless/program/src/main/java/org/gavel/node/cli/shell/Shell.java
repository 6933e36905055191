package org.gavel.node.cli.shell;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gavel.node.cli.command.ClientCommand;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.CommandReader;
import org.gavel.node.cli.command.ShellSession;
import org.gavel.node.cli.command.ShellSyntax;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.options.ClusterOptions;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemQuery;
import org.jline.reader.SyntaxError;
import picocli.CommandLine;

/** The words of the program in a shell: one connection for all, auctions followed in the background. */
public final class Shell implements ShellSession {
    /** Auctions followed at once. */
    static final int FOLLOWED_MAX = 1_024;
    /** Words kept for completion, of each sort. */
    static final int KNOWN_MAX = 4_096;
    /** How long completion waits for a search. */
    private static final long SEARCH_MS = 500;

    /** Options of every command that belong to the connection. */
    public static final List<String> FIXED = List.of("--cluster", "--port", "--bind", "--peer", "--as", "--timeout", "--history", "--passphrase-file", "--event");

    private final ShellSyntax syntax;
    private final boolean json;
    private final ClusterOptions cluster;
    private final AuctionHouse house;
    private final UnaryOperator<String> question;
    private final CommandLine commands;
    private final CommandContext context;
    private final ShellTokenizer parser = new ShellTokenizer();
    private final Map<String, CompletableFuture<Void>> followed = new LinkedHashMap<>();
    private final Set<String> items = new ConcurrentSkipListSet<>();
    private final Set<String> auctions = new ConcurrentSkipListSet<>();
    private boolean quit;
    private int firstFailure;

    /** @param question asks the person and returns the answer; null if nobody can be asked */
    Shell(ShellSyntax syntax, CommandContext outer, ClientOptions options, AuctionHouse house, Lines lines, UnaryOperator<String> question) {
        this.syntax = syntax;
        this.json = options.json;
        this.cluster = options.cluster;
        this.house = house;
        this.question = question;
        context = outer.within(this, lines, itsOptions -> {
            refuseConnectionOptions(itsOptions);
            return house;
        });
        commands = syntax.commands(context, options);
    }

    private static void refuseConnectionOptions(ClientOptions options) {
        for (String name : FIXED) {
            if (options.command.commandLine().getParseResult().hasMatchedOption(name)) {
                throw CliException.usage(name + " cannot be changed inside the shell; pass it to 'client'");
            }
        }
    }

    @Override
    public boolean json() {
        return json;
    }

    /** Where the shell's connection leads. */
    @Override
    public ClusterOptions cluster() {
        return cluster;
    }

    @Override
    public boolean canAsk() {
        return question != null;
    }

    @Override
    public String ask(String what) {
        String answer = question.apply(what);
        return answer == null ? "" : answer;
    }

    /** False if it is followed already, and still runs. */
    @Override
    public boolean follow(String auction, CompletableFuture<Void> end) {
        // Of those that are over, a script may yet wait for the end.
        followed.values().removeIf(followed.size() < FOLLOWED_MAX ? CompletableFuture::isCompletedExceptionally : CompletableFuture::isDone);
        if (followed.containsKey(auction) && !followed.get(auction).isDone()) {
            return false;
        }
        if (followed.size() >= FOLLOWED_MAX) {
            throw CliException.usage("you are already following " + FOLLOWED_MAX + " auctions, which is the limit");
        }
        followed.put(auction, end);
        learnAuction(auction);
        return true;
    }

    /** Waits for the close of a followed auction. */
    @Override
    public void awaitEnd(String auction) {
        String id = auction.toLowerCase(Locale.ROOT);
        List<String> ofItem = followed.keySet().stream().filter(one -> one.matches(Pattern.quote(id) + "-\\d+")).toList();
        CompletableFuture<Void> end = followed.get(!followed.containsKey(id) && ofItem.size() == 1 ? ofItem.get(0) : id);
        if (end == null) {
            throw CliException.usage("you are not following " + auction + "; 'join " + auction + "' first");
        }
        ClientCommand.await(end);
    }

    @Override
    public void learn(AuctionList list) {
        items.clear();
        list.items().stream().limit(KNOWN_MAX).forEach(item -> items.add(item.id()));
        list.auctions().stream().limit(KNOWN_MAX).forEach(auction -> learnAuction(auction.auctionId()));
    }

    @Override
    public void learnAuction(String auction) {
        if (auctions.size() < KNOWN_MAX) {
            auctions.add(auction);
        }
    }

    /** Asks for the present items and auctions, to be known by the time they are completed. */
    void refresh() {
        house.list().thenAccept(this::learn);
    }

    /** Returns the known items and those that a search finds, which may lie beyond the first page. */
    private Set<String> itemsFor(String typed) {
        Set<String> all = new TreeSet<>(items);
        house.list(ItemQuery.of(typed, ItemQuery.LIMIT_MAX))
                .thenApply(AuctionList::items)
                .exceptionally(failure -> List.of())
                .completeOnTimeout(List.of(), SEARCH_MS, TimeUnit.MILLISECONDS)
                .join()
                .forEach(item -> all.add(item.id()));
        return all;
    }

    /** Returns what may follow the words so far, given the beginning of the next word. */
    Set<String> candidates(List<String> wordsBefore, String typed) {
        Set<String> all = new TreeSet<>();
        if (wordsBefore.isEmpty()) {
            all.addAll(commands.getSubcommands().keySet());
        } else if (typed.startsWith("-")) {
            all.addAll(options(wordsBefore));
        } else if (wordsBefore.size() == 1) {
            switch (wordsBefore.get(0).toLowerCase(Locale.ROOT)) {
                case "start", "release" -> all.addAll(itemsFor(typed));
                case "item" -> all.addAll(commands.getSubcommands().get("item").getSubcommands().keySet());
                case "join", "bid", "leave", "end", "wait", "sale", "clerk", "web-address" -> all.addAll(auctions);
                case "explain" -> {
                    all.addAll(auctions);
                    all.add("ring");
                }
                case "help" -> all.addAll(commands.getSubcommands().keySet());
                default -> { }
            }
        } else if (String.join(" ", wordsBefore).matches("(?i)item (edit|remove)")) {
            all.addAll(itemsFor(typed));
        }
        return all;
    }

    /** Returns the options of the command that the words begin with. */
    private List<String> options(List<String> words) {
        CommandLine command = commands;
        for (String word : words) {
            command = command.getSubcommands().getOrDefault(word.toLowerCase(Locale.ROOT), command);
        }
        return command.getCommandSpec().options().stream().filter(option -> !option.hidden()).flatMap(option -> Stream.of(option.names()))
                .filter(name -> name.startsWith("--")).toList();
    }

    /** Nobody waits any more for the end of what was followed, so that its end with the connection is no news. */
    @Override
    public void quit() {
        quit = true;
        followed.values().forEach(end -> end.complete(null));
    }

    boolean hasQuit() {
        return quit;
    }

    /** Runs one line; a failure is told as a sentence and never ends the shell. */
    void line(String line) {
        int exitCode = execute(line);
        if (firstFailure == ExitCode.DONE) {
            firstFailure = exitCode;
        }
    }

    private int execute(String line) {
        if (CommandReader.isTooLong(line)) {
            context.lines().err(CommandReader.TOO_LONG);
            return ExitCode.USAGE;
        }
        String text = line.strip();
        if (text.isEmpty() || text.startsWith("#")) {
            return ExitCode.DONE;
        }
        try {
            List<String> words = parser.parse(text, text.length()).words().stream().filter(word -> !word.isEmpty()).toList();
            return commands.execute(syntax.normalize(words.toArray(String[]::new)));
        } catch (SyntaxError e) {
            context.lines().err("a quote is not closed: " + text);
            return ExitCode.USAGE;
        }
    }

    /** Runs a script; each line is a command. */
    int runScript() throws IOException {
        CommandReader reader = new CommandReader(context.in());
        for (String line = reader.readLine(); line != null && !quit; line = reader.readLine()) {
            line(line);
        }
        quit();
        return firstFailure;
    }
}
