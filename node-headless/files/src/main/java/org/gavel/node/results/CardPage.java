package org.gavel.node.results;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.WebLinks;
import org.gavel.node.text.language.GuestLanguage;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SellerNames;
import org.gavel.protocol.web.SignIn;
import org.gavel.protocol.web.WebDirectory;

/**
 * A document of lot cards or paddle cards, with QR codes if a node serves phones. The terminal and the desktop app show
 * its notes after they have saved it.
 *
 * @param cards the number of cards
 * @param codes the number of cards that have a QR code
 * @param notes clauses for the organiser about the codes and photos; a caller that has no links says why itself
 */
public record CardPage(String html, int cards, int codes, List<String> notes, ExportFile.Readers readers) {
    public static final String NO_WEB_NODE = "the cards have no QR codes, because no node serves phones; "
            + "start one with 'gavel-node node --web 8080', and save the cards again";
    /** This is for the person who prints the cards. On paper, it would push the second card off its sheet. */
    private static final String INCOMPLETE = "@media screen{body::before{display:block;margin-bottom:6mm;padding:4mm;"
            + "border:.6mm solid #111;font-weight:700;content:'These cards may be incomplete, because a part of the"
            + " event could not be read. Save them again once its computers are running.'}}\n";
    /** A note names at most this many paddles. */
    private static final int NAMED_MAX = 10;

    public CardPage {
        notes = List.copyOf(notes);
    }

    /** Returns the document, which says above the cards if the ledger that they come from may be incomplete. */
    public String markedHtml(Ledger ledger) {
        return ledger.isIncomplete() ? html.replace("</style></head>", INCOMPLETE + "</style></head>") : html;
    }

    /**
     * Returns a card for each lot, with its photo and a code that opens the lot. It waits for the photos.
     *
     * @param web the links from {@code WebAddresses.links}, which are empty if no web node answers
     */
    public static CardPage ofLots(
            WebDirectory directory, Ledger ledger, String eventTitle, List<SaleInfo> sales, Optional<WebLinks> web) {
        int cards = sales.stream().mapToInt(sale -> LotCards.lots(sale).size()).sum();
        CardPhotos photos = new CardPhotos(directory);
        String html = new LotCards(
                        GuestLanguage.of(directory.event().locale()),
                        SellerNames.of(ledger, directory.event().showsPaddlesOnly()),
                        web,
                        photos::of)
                .html(eventTitle, sales);
        return new CardPage(
                html,
                cards,
                web.isPresent() ? cards : 0,
                Stream.concat(web.map(CardPage::addressNote).stream(), photos.note().stream())
                        .toList(),
                ExportFile.Readers.ANYBODY);
    }

    /**
     * Returns the paddle cards, and adds a sign-in token to the cluster for each. Call it only once the page is sure to
     * be saved. If the cluster refuses the tokens, as it does for anybody but a clerk, the cards have no codes.
     *
     * @param web the links from {@code WebAddresses.links}, which are empty if no web node answers
     */
    public static CompletableFuture<CardPage> ofPaddles(
            AuctionHouse house,
            GuestLanguage words,
            String eventTitle,
            List<PaddleCards.Card> cards,
            Optional<WebLinks> web) {
        if (web.isEmpty()) {
            return CompletableFuture.completedFuture(withoutCodes(words, eventTitle, cards, List.of()));
        }
        return house.addTokens(
                        cards.stream().map(PaddleCards.Card::paddle).distinct().toList())
                .thenApplyAsync(signIns -> withCodes(words, eventTitle, cards, signIns, web.get()))
                .exceptionally(failure -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause instanceof RefusedException) {
                        return withoutCodes(
                                words, eventTitle, cards, List.of("the cards have no QR codes: " + cause.getMessage()));
                    }
                    throw new CompletionException(cause);
                });
    }

    /** Returns paddle cards that have no sign-in codes, with these notes on the reason. */
    public static CardPage withoutCodes(
            GuestLanguage words, String eventTitle, List<PaddleCards.Card> cards, List<String> notes) {
        return new CardPage(
                PaddleCards.html(words, eventTitle, cards), cards.size(), 0, notes, ExportFile.Readers.OWNER);
    }

    private static CardPage withCodes(
            GuestLanguage words, String eventTitle, List<PaddleCards.Card> cards, List<SignIn> signIns, WebLinks web) {
        Map<Integer, SignIn> byPaddle = signIns.stream().collect(Collectors.toMap(SignIn::paddle, signIn -> signIn));
        List<Integer> without = cards.stream()
                .map(PaddleCards.Card::paddle)
                .filter(paddle -> !byPaddle.containsKey(paddle))
                .toList();
        List<String> notes = new ArrayList<>(List.of(
                addressNote(web), "each code lets its holder bid as that guest, so delete the file after printing"));
        if (!without.isEmpty()) {
            notes.add("a paddle that several guests share, or one above 500 that nobody holds, has no code: "
                    + without.stream()
                            .distinct()
                            .limit(NAMED_MAX)
                            .map(String::valueOf)
                            .collect(Collectors.joining(", "))
                    + (without.stream().distinct().count() > NAMED_MAX ? " and more" : ""));
        }
        return new CardPage(
                PaddleCards.html(words, eventTitle, cards, byPaddle, web),
                cards.size(),
                cards.size() - without.size(),
                notes,
                ExportFile.Readers.OWNER);
    }

    /** Says where printed codes lead, and what keeps them working. */
    public static String addressNote(WebLinks web) {
        return web.isLoopback()
                ? "no phone can open " + web.url()
                        + ", which works only on this machine; start the nodes with --bind lan"
                : "printed codes lead to " + web.url()
                        + ", so they work only while that computer has this address; print them on the event's network";
    }
}
