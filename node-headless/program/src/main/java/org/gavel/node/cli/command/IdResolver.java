package org.gavel.node.cli.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.AuctionInfo;
import org.gavel.protocol.client.AuctionList;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.ItemQuery;
import org.gavel.protocol.client.RefusalCode;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.text.Names;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Resolves the auction or item ID among a command's arguments. Users may type it in capitals, or name an item when they
 * mean its only auction.
 */
final class IdResolver {
    private static final String AUCTION = "AUCTION";
    private static final String ITEM = "ITEM";

    private final PositionalParamSpec argument;
    private final String typed;

    private IdResolver(PositionalParamSpec argument) {
        this.argument = argument;
        typed = ((String) argument.getValue()).strip();
        // IDs are always in lower case.
        argument.setValue(typed.toLowerCase(Locale.ROOT));
    }

    /** Returns the resolver for a parsed command, or nothing if the command was given no auction or item. */
    static Optional<IdResolver> in(CommandSpec command) {
        return command.positionalParameters().stream()
                .filter(p -> List.of(AUCTION, ITEM).contains(p.paramLabel()) && p.getValue() != null)
                .findFirst()
                .map(IdResolver::new);
    }

    /**
     * Replaces an ID that the cluster does not know with the one that the user meant. The refused request had no
     * effect, so it can be sent again.
     *
     * @throws RefusedException with suggestions, if the intended ID is not certain
     */
    void correct(AuctionHouse house, RefusedException refusal) {
        if (refusal.code() != RefusalCode.NO_SUCH_AUCTION && refusal.code() != RefusalCode.NO_SUCH_ITEM) {
            throw refusal;
        }
        AuctionList list = ClientCommand.await(house.list());
        List<ItemInfo> items = list.hasMore() ? withSimilar(house, list.items()) : list.items();
        boolean auction = argument.paramLabel().equals(AUCTION);
        List<String> matches = auction
                ? named(list.auctions(), AuctionInfo::itemId, AuctionInfo::title, AuctionInfo::auctionId)
                : named(items, ItemInfo::id, ItemInfo::title, ItemInfo::id);
        if (matches.size() == 1 && !matches.get(0).equals(argument.getValue())) {
            argument.setValue(matches.get(0));
            return;
        }
        throw matches.size() > 1
                ? new RefusedException("'" + typed + "' could mean " + String.join(" or ", matches) + "; choose one")
                : new RefusedException(
                        auction
                                        && !named(items, ItemInfo::id, ItemInfo::title, ItemInfo::id)
                                                .isEmpty()
                                ? "no auction of '" + typed + "' is running; 'start' begins one"
                                : refusal.getMessage() + suggestion(list, items, auction));
    }

    /** Adds items from beyond the first page. It searches for each half too, since a typo usually spares one. */
    private List<ItemInfo> withSimilar(AuctionHouse house, List<ItemInfo> firstPage) {
        if (typed.length() > Item.TITLE_CHARS_MAX) {
            return firstPage;
        }
        int middle = typed.offsetByCodePoints(0, typed.codePointCount(0, typed.length()) / 2);
        Stream<ItemInfo> found = Stream.of(typed, typed.substring(0, middle), typed.substring(middle))
                .map(text -> ClientCommand.await(house.list(ItemQuery.of(text, ItemQuery.LIMIT_MAX))))
                .flatMap(page -> page.items().stream());
        return Stream.concat(firstPage.stream(), found).distinct().toList();
    }

    private <T> List<String> named(
            List<T> all, Function<T, String> id, Function<T, String> title, Function<T, String> answer) {
        return Names.find(typed, all, one -> Stream.of(id.apply(one), title.apply(one))).stream()
                .map(answer)
                .toList();
    }

    private String suggestion(AuctionList list, List<ItemInfo> items, boolean auction) {
        List<String> known = auction
                ? list.auctions().stream()
                        .flatMap(one -> Stream.of(one.auctionId(), one.itemId()))
                        .toList()
                : items.stream().map(ItemInfo::id).toList();
        return Spelling.suggestion(typed, known);
    }
}
