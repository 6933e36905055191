package org.gavel.node.clerk;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleWord;

/**
 * How a clerk types one {@link SaleAction}, in the terminal and in the app. {@link #of} is the table of all commands.
 *
 * @param words the words that start the command, which are also suggested for a misspelt one
 * @param aliases further words that start it
 * @param followsLot true if the command can also be written after its lot, as in {@code #12 undo}
 * @param usage the lines of help
 */
public record ClerkSyntax(
        List<String> words, List<String> aliases, boolean followsLot, Parser parser, List<String> usage) {
    /** For an action that has no word of its own. */
    private static final ClerkSyntax NONE = new ClerkSyntax(List.of(), List.of(), false, null, List.of());

    private static final List<ClerkSyntax> ALL =
            Stream.of(SaleAction.values()).map(ClerkSyntax::of).toList();

    /** Builds a command from its first word and the rest of the line. */
    interface Parser {
        SaleWord parse(ClerkInput in, String word, String rest);
    }

    private static ClerkSyntax of(SaleAction action) {
        return switch (action) {
            case BID ->
                typed(
                                "bid",
                                (in, word, rest) ->
                                        in.slip(rest, "", "the lot, the paddle and the amount, as in: bid 12 47 130"))
                        .help("47", "paddle 47 bids the asking price")
                        .help("47 130", "paddle 47 bids 130")
                        .help("bid 12 47 130", "the same for lot 12, where all lots are open at once")
                        .help("#12 47 130, #12 undo", "any bid or command for lot 12; '#12' alone opens it");
            case MAXIMUM ->
                typed(
                                "max",
                                (in, word, rest) -> in.slip(
                                        rest, "max ", "the lot, the paddle and the maximum, as in: max 12 47 200"))
                        .or("maximum")
                        .help("47 max 200", "enters a maximum for paddle 47 (timed and silent sales)")
                        .help("max 12 47 200", "the same for lot 12");
            case BUY_NOW ->
                typed("buy", (in, word, rest) -> in.buyNow(rest))
                        .help("47 buy, buy 12 47", "paddle 47 buys the current lot, or lot 12, at the buy-now price")
                        .help("#2 5 8 13 buy", "sells one of lot 2, which has a fixed price, to each paddle");
            case BEGIN -> alone("begin", action, "'next 12' opens one lot").help("begin", "begins the sale");
            case NEXT ->
                typed("next", (in, word, rest) -> SaleWord.next(rest))
                        .help("next, next 12", "opens the next lot, or lot 12");
            case CALL ->
                typed("once twice", ClerkInput::call)
                        .or("call", "going")
                        .help("once", "calls 'going once', and the second time 'going twice'");
            case SOLD ->
                typed("sold", (in, word, rest) -> SaleWord.sold(rest)).help("sold", "closes the current lot as sold");
            case PASSED ->
                typed("passed", (in, word, rest) -> SaleWord.passed(rest))
                        .or("pass")
                        .help("passed", "closes the current lot as not sold");
            case ACCEPT ->
                forLot("accept", ClerkInput::accept)
                        .help("accept, accept 12", "sells an open or passed lot below its reserve, at the maximum");
            case UNDO ->
                forLot("undo", (in, word, rest) -> in.undo(rest))
                        .help("undo, undo 12", "reverses 'sold' or 'passed', or the last bid, maximum or purchase")
                        .help("#2 5 undo", "takes back the last bid, maximum or purchase of paddle 5 on lot 2")
                        .help("undo because ...", "the same with a reason, which all participants see");
            case CLOSE_LOTS ->
                forLot("close", (in, word, rest) -> ClerkInput.closeLots(word, rest))
                        .help("close 12, close all", "ends that lot, or all open lots, now (timed and silent sales)");
            case MOVE_END ->
                forLot("extend shorten", (in, word, rest) -> ClerkInput.moveEnd(word, rest))
                        .help("extend 12 10m", "lets lot 12, or 'all' open lots, end 10 minutes later")
                        .help("shorten all 10m", "the reverse; bidders keep their last 30 seconds");
            case CLOSES ->
                typed("closes", (in, word, rest) -> ClerkInput.closes(rest))
                        .help("closes 21:30", "sets or moves the closing time of a silent sale");
            case PAUSE ->
                alone("pause", action, "'extend 12 10m' gives one lot more time")
                        .help("pause", "stops all timers");
            case RESUME ->
                alone("resume", action, "'restore 12' brings a withdrawn lot back")
                        .help("resume", "restarts them");
            case PADDLE ->
                typed("name", (in, word, rest) -> in.named(rest))
                        .help("name 47 Anna Berger", "records who holds paddle 47; the word 'name' is optional");
            case WITHDRAW -> withLotAndReason("withdraw", action).help("withdraw 12", "takes a lot out of the sale");
            case RESTORE -> withLot("restore", action).help("restore 12", "brings a withdrawn lot back");
            case REOFFER ->
                withLotAndReason("reoffer", action)
                        .help("reoffer 12", "puts a sold or passed lot up again, without its bids");
            case TITLE ->
                withText("title", action, "Spring gala")
                        .help("title Spring gala", "changes the sale's title, until the first bid");
            case CURRENCY ->
                withText("currency", action, "EUR").help("currency EUR", "changes its currency, until the first bid");
            case END ->
                alone("end", action, "'sold', 'passed' or 'close 12' ends one lot")
                        .help("end", "ends the whole sale");
            case CLERK ->
                typed("desk", (in, word, rest) -> in.desk(rest))
                        .help("desk", "makes you a clerk of a sale that somebody else started");
            case ADMIT ->
                typed("admit", (in, word, rest) -> in.admit(rest))
                        .help("admit Ben", "makes Ben, who has joined the sale, a clerk");
            case CLOSE_DESK -> NONE.help("desk close", "leaves the organiser as the only clerk");
            case OPEN_DESK -> NONE.help("desk open", "lets others become clerks with 'desk' again");
            case REMOVE_BIDS ->
                typed("remove-bids", (in, word, rest) -> in.removeBids(rest))
                        .help("remove-bids 47", "removes all bids of paddle 47 from the lots that are not sold");
            case LOTS, EDIT, REMOVE, UNKNOWN -> NONE;
        };
    }

    /** Lists one command per line. {@code %n} ends a line. */
    public static String help() {
        return ALL.stream().flatMap(syntax -> syntax.usage.stream()).collect(Collectors.joining("%n"));
    }

    /** Finds the command that starts with this word in lower case. */
    static Optional<ClerkSyntax> find(String word) {
        return ALL.stream()
                .filter(syntax -> syntax.words.contains(word) || syntax.aliases.contains(word))
                .findFirst();
    }

    /** Returns the words of all commands, without aliases. */
    public static List<String> allWords() {
        return ALL.stream().flatMap(syntax -> syntax.words.stream()).toList();
    }

    /** Returns the words that can follow a lot, in alphabetical order. */
    static List<String> wordsAfterLot() {
        return ALL.stream()
                .filter(ClerkSyntax::followsLot)
                .flatMap(syntax -> syntax.words.stream())
                .sorted()
                .toList();
    }

    private static ClerkSyntax typed(String words, Parser parser) {
        return new ClerkSyntax(List.of(words.split(" ")), List.of(), false, parser, List.of());
    }

    private static ClerkSyntax forLot(String words, Parser parser) {
        return new ClerkSyntax(List.of(words.split(" ")), List.of(), true, parser, List.of());
    }

    /** A command for the whole sale. The remedy is offered if more was typed after it. */
    private static ClerkSyntax alone(String words, SaleAction action, String remedy) {
        return typed(words, (in, word, rest) -> in.alone(SaleWord.of(action, "", ""), rest, remedy));
    }

    private static ClerkSyntax withText(String words, SaleAction action, String example) {
        return typed(words, (in, word, rest) -> ClerkInput.withText(action, rest, example));
    }

    private static ClerkSyntax withLot(String words, SaleAction action) {
        return forLot(words, (in, word, rest) -> SaleWord.of(action, ClerkInput.oneLot(word, rest), ""));
    }

    private static ClerkSyntax withLotAndReason(String words, SaleAction action) {
        return forLot(words, (in, word, rest) -> in.withLotAndReason(action, word, rest));
    }

    private ClerkSyntax or(String... others) {
        return new ClerkSyntax(words, List.of(others), followsLot, parser, usage);
    }

    private ClerkSyntax help(String example, String effect) {
        List<String> lines = new ArrayList<>(usage);
        lines.add(String.format(Locale.ROOT, "  %-20s %s", example, effect));
        return new ClerkSyntax(words, aliases, followsLot, parser, List.copyOf(lines));
    }
}
