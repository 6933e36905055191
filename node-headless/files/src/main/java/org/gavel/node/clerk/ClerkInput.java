package org.gavel.node.clerk;

import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gavel.node.text.ClosingSentences;
import org.gavel.node.text.Durations;
import org.gavel.node.text.Spelling;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.auction.Participant;
import org.gavel.protocol.auction.SaleAction;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.client.BidderInfo;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.Digits;
import org.gavel.protocol.text.Names;

/**
 * Parses the commands in {@link ClerkSyntax} for the terminal and the app. They are short, because a live sale leaves
 * little time for typing. A line that may have been meant in another way comes with a doubt, which has to be confirmed.
 */
public final class ClerkInput {
    private static final String BECAUSE = "because";
    private static final Pattern MAXIMUM = Pattern.compile("(?i)max(?:imum)?\\s*(.*)");
    private static final Pattern BUY_NOW = Pattern.compile("(?i)buy(?:[\\s-]*now)?\\s*(.*)");
    private static final Pattern PADDLES_BUY = Pattern.compile("(?i)(\\p{Nd}[\\p{Nd},\\s]*[,\\s])buys?(?:[\\s-]*now)?");
    private static final Pattern PADDLE_UNDO = Pattern.compile("(?i)(\\p{Nd}+)\\s+undo(\\s+because\\b.*)?");
    private static final Pattern SEVERAL_NUMBERS = Pattern.compile(".*\\p{Nd}\\s+\\p{Nd}.*");
    private static final List<String> LOT_COMMANDS = ClerkSyntax.wordsAfterLot();

    private final SaleInfo sale;
    private final long askingCents;
    private final ToLongFunction<String> amounts;
    private final LongFunction<String> money;
    private String doubt = "";
    private boolean isAtAskingPrice;
    private List<SaleWord> further = List.of();

    /**
     * A line as it was understood.
     *
     * @param doubt sentences that say how an ambiguous line was read, or an empty string
     * @param further the purchases that follow the first one, if the line names several paddles
     * @param isAtAskingPrice true for a bid whose amount was not typed
     */
    public record Reading(SaleWord command, String doubt, List<SaleWord> further, boolean isAtAskingPrice) {
        /** Returns the commands to send, in order. */
        public List<SaleWord> commands() {
            return Stream.concat(Stream.of(command), further.stream()).toList();
        }
    }

    private ClerkInput(SaleInfo sale, long askingCents, ToLongFunction<String> amounts, LongFunction<String> money) {
        this.sale = sale;
        this.askingCents = askingCents;
        this.amounts = amounts;
        this.money = money;
    }

    /**
     * Parses one command.
     *
     * @param sale the current state, which supplies the asking price when only a paddle number is typed
     * @throws IllegalArgumentException with a message for the user, if the text is not a clerk command
     */
    public static Reading read(String typed, SaleInfo sale) {
        LotInfo current = sale.inFront();
        return read(
                typed,
                sale,
                current != null && current.isOpen() ? current.minimumCents() : -1,
                amount -> Money.parse(amount, sale.currency()),
                Money::format);
    }

    /**
     * Parses one command for a screen that shows prices in its own way.
     *
     * @param askingCents the current lot's asking price as the clerk saw it, or -1 if no lot is open
     * @param amounts reads an amount as cents, or throws an {@link IllegalArgumentException}
     * @param money writes an amount
     */
    public static Reading read(
            String typed, SaleInfo sale, long askingCents, ToLongFunction<String> amounts, LongFunction<String> money) {
        ClerkInput input = new ClerkInput(sale, askingCents, amounts, money);
        // A keyboard that types full-width digits does the same with spaces and the number sign.
        String text = typed.replace('\u3000', ' ').strip().replaceFirst("^\uff03", "#");
        // The app needs a slash before a word, because a first letter is one of its keys.
        SaleWord command = text.startsWith("#")
                ? input.ofLot(text.substring(1).strip())
                : input.command(text.replaceFirst("^/\\s*", ""));
        return new Reading(
                command.withLot(sale.lotNumber(command.lot())), input.doubt, input.further, input.isAtAskingPrice);
    }

    /** Parses a line that starts with a lot's number. */
    private SaleWord ofLot(String text) {
        LotInfo lot = known(firstWord(text));
        String rest = afterFirstWord(text);
        String word = firstWord(rest);
        if (LOT_COMMANDS.contains(word.toLowerCase(Locale.ROOT))) {
            return command(word + " " + lot.lot() + " " + afterFirstWord(rest));
        }
        if (rest.isEmpty()) {
            if (isSilent(sale)) {
                throw new IllegalArgumentException(
                        lot.hasFixedPrice()
                                ? "add the paddles and 'buy', as in: #" + lot.lot() + " 17 buy"
                                : "add the paddle and the amount, as in: #" + lot.lot() + " 17 130");
            }
            return SaleWord.next(lot.lot());
        }
        Optional<SaleWord> ofPaddles = undoOfPaddle(lot, rest).or(() -> atFixedPrice(lot, rest));
        if (ofPaddles.isPresent()) {
            return ofPaddles.get();
        }
        if (!word.matches("\\p{Nd}+")) {
            throw new IllegalArgumentException(
                    "'" + word + "' is not a command for a lot; use a paddle, or " + String.join(", ", LOT_COMMANDS));
        }
        if (!isOffer(afterFirstWord(rest))) {
            throw new IllegalArgumentException(notAnOffer(lot, word, afterFirstWord(rest)));
        }
        if (!lot.isOpen()) {
            throw new IllegalArgumentException(
                    "lot " + lot.lot() + " is " + lot.phase().word() + ", so it takes no bids");
        }
        return bid(lot.lot(), lot.minimumCents(), rest);
    }

    /** Shows the forms of a line for this lot. Such a line never names a guest. */
    private static String notAnOffer(LotInfo lot, String paddle, String text) {
        String start = "'#" + lot.lot() + " " + paddle;
        String forms = lot.hasFixedPrice()
                ? start + " buy' sells one, " + start + " " + paddle + " buy' two, and " + start
                        + " undo' takes one back"
                : start + " 130' bids, " + start + " max 200' enters a maximum, and " + start + " undo' takes it back";
        return "'" + text + "' is not understood; " + forms + "; for a name, write 'name " + paddle + " NAME'";
    }

    /** Parses a line that starts with a paddle. */
    private SaleWord ofPaddle(String text) {
        Optional<SaleWord> ofPaddles = isSilent(sale)
                ? Optional.empty()
                : undoOfPaddle(sale.inFront(), text).or(() -> atFixedPrice(sale.inFront(), text));
        if (ofPaddles.isPresent()) {
            return ofPaddles.get();
        }
        if (!isOffer(afterFirstWord(text))) {
            UnmarkedNames.requireName(firstWord(text), afterFirstWord(text));
            return named(text);
        }
        if (isSilent(sale)) {
            boolean lacksOnlyTheSign =
                    sale.typedLot(firstWord(text)) != null && text.matches("\\p{Nd}+\\s+\\p{Nd}+\\s+\\S.*");
            throw new IllegalArgumentException("all lots are open at once, so start with the lot, as in: #"
                    + (lacksOnlyTheSign ? "" : "12 ") + text);
        }
        if (askingCents < 0 || sale.position().front() == null) {
            throw new IllegalArgumentException("no lot is open; N opens the next one");
        }
        SaleWord bid = bid(sale.position().front(), askingCents, text);
        if (sale.typedLot(firstWord(text)) != null
                && SEVERAL_NUMBERS.matcher(afterFirstWord(text)).matches()) {
            doubt = "This is a bid of " + money.apply(bid.amountCents()) + " by paddle " + bid.paddle() + " on lot "
                    + bid.lot() + "; for lot " + firstWord(text) + ", write '#" + text + "'.";
        }
        return bid;
    }

    /** Parses a paddle before {@code undo}. Returns nothing for any other line. */
    private Optional<SaleWord> undoOfPaddle(LotInfo lot, String text) {
        Matcher undo = PADDLE_UNDO.matcher(text);
        return lot == null || !undo.matches()
                ? Optional.empty()
                : Optional.of(SaleWord.undoOf(
                        lot.lot(), paddle(undo.group(1)), reason(afterFirstWord(afterFirstWord(text)))));
    }

    /** Parses paddles before {@code buy}. Returns nothing for any other line. */
    private Optional<SaleWord> atFixedPrice(LotInfo lot, String text) {
        Matcher buy = PADDLES_BUY.matcher(text);
        if (lot == null || !lot.hasFixedPrice()) {
            if (lot != null
                    && buy.matches()
                    && SEVERAL_NUMBERS.matcher(text.replace(',', ' ')).matches()) {
                throw new IllegalArgumentException(
                        "lot " + lot.lot() + " has no fixed price, so only one paddle can buy it");
            }
            return Optional.empty();
        }
        if (!buy.matches()) {
            return Optional.empty();
        }
        List<SaleWord> purchases = Stream.of(buy.group(1).split("[,\\s]+"))
                .map(digits -> SaleWord.buyNow(lot.lot(), lot.priceCents(), paddle(digits)))
                .toList();
        further = purchases.subList(1, purchases.size());
        return Optional.of(purchases.get(0));
    }

    /** Parses a paddle, and the offer if one follows. */
    private SaleWord bid(String lot, long minimumCents, String text) {
        if (known(lot).hasFixedPrice() && !BUY_NOW.matcher(afterFirstWord(text)).matches()) {
            throw new IllegalArgumentException(
                    "lot " + lot + " has a fixed price and takes no bids; write 'buy' after the paddles, as in: #" + lot
                            + " " + firstWord(text) + " buy");
        }
        int paddle = paddle(firstWord(text));
        String offer = afterFirstWord(text);
        isAtAskingPrice = offer.isEmpty();
        return isAtAskingPrice ? SaleWord.bid(lot, minimumCents, paddle) : offer(lot, paddle, offer);
    }

    /** Tells whether what follows a paddle is a bid of any kind. Max is also a name, so it needs an amount. */
    private boolean isOffer(String text) {
        Matcher maximum = MAXIMUM.matcher(text);
        Matcher buyNow = BUY_NOW.matcher(text);
        return text.isEmpty()
                || isAmount(text)
                || maximum.matches() && (text.equals("max") || isAmount(maximum.group(1)))
                || buyNow.matches() && (buyNow.group(1).isEmpty() || isAmount(buyNow.group(1)));
    }

    /**
     * A text that starts like a number or is in another currency counts too, so that a mistyped amount is refused and
     * names nobody.
     */
    private boolean isAmount(String text) {
        if (text.matches("(" + Pattern.quote(sale.currency()) + ")?[\\p{Sc}\\h.,+-]*\\p{Nd}.*")
                || !Money.currencyIn(List.of(text)).isEmpty()) {
            return true;
        }
        try {
            amounts.applyAsLong(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private LotInfo known(String number) {
        LotInfo lot = sale.typedLot(number);
        if (lot == null) {
            throw new IllegalArgumentException("there is no lot '" + number + "' in this sale");
        }
        return lot;
    }

    private SaleWord command(String typed) {
        String[] words = typed.strip().split("\\s+", 2);
        String first = words.length == 1 ? spelledOut(words[0], sale) : words[0].toLowerCase(Locale.ROOT);
        String rest = words.length > 1 ? words[1].strip() : "";
        if (first.matches("\\p{Nd}+") || PADDLES_BUY.matcher(typed).matches()) {
            return ofPaddle(typed);
        }
        ClerkSyntax syntax = ClerkSyntax.find(first).orElseThrow(() -> unknown(words[0], first));
        return syntax.parser().parse(this, first, rest);
    }

    private static IllegalArgumentException unknown(String typed, String word) {
        String remedy = Spelling.nearest(word, ClerkSyntax.allWords())
                .map(nearest -> "did you mean '" + nearest + "'?")
                .orElse("'help' lists them");
        return new IllegalArgumentException("'" + typed + "' is not a clerk command; " + remedy);
    }

    SaleWord accept(String word, String rest) {
        return SaleWord.accept(isSilent(sale) ? oneLot(word, rest) : rest);
    }

    SaleWord buyNow(String rest) {
        String text = rest.replaceFirst("(?i)^now\\s+", "");
        LotInfo lot = sale.typedLot(firstWord(text));
        String paddles = afterFirstWord(text);
        if (lot != null
                && lot.hasFixedPrice()
                && SEVERAL_NUMBERS.matcher(paddles).matches()) {
            throw new IllegalArgumentException("for several paddles, write: #" + lot.lot() + " " + paddles + " buy");
        }
        return slip(text, "buy ", "the lot and the paddle, as in: buy 12 47");
    }

    static SaleWord closes(String rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("give the time, as in: closes 21:30");
        }
        return SaleWord.closes(ClosingSentences.parse(rest, ZonedDateTime.now()));
    }

    static SaleWord withText(SaleAction action, String rest, String example) {
        if (rest.isEmpty() || rest.length() > Item.TITLE_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "give a short " + action.word() + ", as in: " + action.word() + " " + example);
        }
        return SaleWord.of(action, "", rest);
    }

    static SaleWord closeLots(String word, String rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("name the lot to close: 'close 12', or 'close all' for all open lots");
        }
        return SaleWord.closeLots(rest.equalsIgnoreCase("all") ? "" : oneLot(word, rest));
    }

    SaleWord withLotAndReason(SaleAction action, String word, String rest) {
        return SaleWord.of(action, firstLot(word, rest), reason(afterFirstWord(rest)));
    }

    /** Returns the command in lower case. A letter stands for the same command as that key in the app. */
    private static String spelledOut(String typed, SaleInfo sale) {
        String word = typed.toLowerCase(Locale.ROOT);
        return switch (word) {
            case "n" -> sale.phase() == SalePhase.PREPARED ? "begin" : "next";
            case "g" -> "going";
            case "s" -> "sold";
            case "p" -> "passed";
            case "u" -> "undo";
            case "b" -> sale.phase() == SalePhase.PAUSED ? "resume" : "pause";
            default -> word;
        };
    }

    private static boolean isSilent(SaleInfo sale) {
        return sale.way() == SaleWay.SILENT;
    }

    /** Returns a command for the whole sale, which has no use for what was typed after it. */
    SaleWord alone(SaleWord command, String rest, String remedy) {
        if (!rest.isEmpty()) {
            doubt = "'" + command.type() + "' concerns the whole sale, and '" + rest + "' is ignored; " + remedy + ".";
        }
        return command;
    }

    SaleWord call(String word, String rest) {
        boolean current = sale.inFront() != null && sale.inFront().equals(sale.typedLot(rest));
        if (!current && !rest.matches("(?i)|once|twice")) {
            doubt = "'" + word + "' calls the current lot, and '" + rest + "' is ignored.";
        }
        return SaleWord.call();
    }

    /** The word after {@code undo} means a lot if the sale has that lot. Otherwise the reason starts there. */
    SaleWord undo(String rest) {
        if (!isSilent(sale) && (startsWithBecause(rest) || sale.typedLot(firstWord(rest)) == null)) {
            return SaleWord.undo("", reason(rest));
        }
        String lot = firstLot("undo", rest);
        if (sale.typedLot(lot) == null && !Character.isDigit(lot.charAt(0))) {
            throw new IllegalArgumentException("there is no lot '" + lot
                    + "' in this sale; to give a reason, write: undo 12 " + BECAUSE + " " + rest);
        }
        String text = afterFirstWord(rest);
        SaleWord command = SaleWord.undo(lot, reason(text));
        if (text.matches("\\p{Nd}+")) {
            doubt += " To take back that paddle's last bid, write '#" + lot + " " + text + " undo'.";
        }
        return command;
    }

    SaleWord removeBids(String rest) {
        if (rest.isBlank()) {
            throw new IllegalArgumentException("name the paddle, as in: remove-bids 47");
        }
        return SaleWord.removeBids(paddle(firstWord(rest)), reason(afterFirstWord(rest)));
    }

    /** Returns a reason. Without {@code because}, it is in doubt if it looks like more lots or a paddle. */
    private String reason(String text) {
        if (text.length() > SaleWord.TEXT_CHARS_MAX) {
            throw new IllegalArgumentException("a reason has at most " + SaleWord.TEXT_CHARS_MAX + " characters");
        }
        if (startsWithBecause(text)) {
            return afterFirstWord(text);
        }
        if (sale.typedLot(text) != null
                || Arrays.stream(text.split("[\\s,]+")).anyMatch(word -> word.matches("#?\\p{Nd}.*"))) {
            doubt = "'" + text + "' is taken as the reason, not as a lot or a paddle.";
        }
        return text;
    }

    private static boolean startsWithBecause(String text) {
        return firstWord(text).equalsIgnoreCase(BECAUSE);
    }

    private static String firstWord(String text) {
        return text.split("\\s+", 2)[0];
    }

    private static String afterFirstWord(String text) {
        String[] words = text.split("\\s+", 2);
        return words.length > 1 ? words[1] : "";
    }

    private static String firstLot(String word, String rest) {
        return oneLot(word, startsWithBecause(rest) ? "" : firstWord(rest));
    }

    static String oneLot(String word, String rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("name the lot, as in: " + word + " 12");
        }
        if (rest.length() > SaleLot.NUMBER_CHARS_MAX) {
            throw new IllegalArgumentException("'" + rest + "' is not a lot number; write it like: " + word + " 12");
        }
        return rest;
    }

    /** The time needs a unit, so that it cannot be mistaken for a lot, nor minutes for seconds. */
    static SaleWord moveEnd(String word, String rest) {
        String time = afterFirstWord(rest);
        if (!time.matches("\\p{Nd}[\\p{Nd}.]*\\s*\\p{Alpha}.*")) {
            throw new IllegalArgumentException(
                    "give the lot or 'all', and a time with its unit, as in: " + word + " all 10m");
        }
        String lot = firstLot(word, rest);
        long byMs = Durations.parse(time, 1_000);
        return SaleWord.moveEnd(lot.equalsIgnoreCase("all") ? "" : lot, word.equals("extend") ? byMs : -byMs);
    }

    SaleWord desk(String rest) {
        return switch (rest.toLowerCase(Locale.ROOT)) {
            case "" -> SaleWord.clerk();
            case "close" -> SaleWord.closeDesk();
            case "open" -> SaleWord.openDesk();
            default -> {
                doubt = "'desk' makes you a clerk; 'admit " + rest + "' makes somebody else one.";
                yield SaleWord.clerk();
            }
        };
    }

    SaleWord admit(String who) {
        if (who.isEmpty()) {
            throw new IllegalArgumentException("give the new clerk's name or paddle, as in: admit Ben");
        }
        List<BidderInfo> clients = sale.bidders().stream()
                .filter(one -> !Participant.isInTheRoom(Uid.parseHex(one.uid())))
                .toList();
        List<BidderInfo> found = Names.find(who, clients, one -> Stream.of(Integer.toString(one.paddle()), one.name()));
        if (found.isEmpty() && sale.phase() == SalePhase.FINISHED) {
            throw new IllegalArgumentException("'" + who + "' took no part in this sale, which is finished; use "
                    + "'checkout --admit ID' with the ID that the new desk shows when it is refused");
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("'" + who + "' has not joined this sale; the new clerk first runs 'join "
                    + sale.saleId() + "', or opens the sale in the app");
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("several people are called '" + who + "'; give one of their paddles: "
                    + found.stream().map(one -> Integer.toString(one.paddle())).collect(Collectors.joining(", ")));
        }
        return SaleWord.admit(found.get(0).uid());
    }

    /**
     * Parses the lot, the paddle and the offer, in the order of a paper bid slip.
     *
     * @param kind the word that is put before the offer, or an empty string for a plain bid
     * @param usage says what to type
     */
    SaleWord slip(String rest, String kind, String usage) {
        String[] slip = rest.split("\\s+", 3);
        String offer = (kind + (slip.length > 2 ? slip[2] : "")).strip();
        if (slip.length < 2 || !slip[1].matches("\\p{Nd}+") || offer.isEmpty() || offer.equals("max")) {
            throw new IllegalArgumentException("give " + usage);
        }
        return offer(slip[0], paddle(slip[1]), offer);
    }

    /** Parses an amount, {@code max} with an amount, or {@code buy} with an optional price. */
    private SaleWord offer(String lot, int paddle, String text) {
        Matcher maximum = MAXIMUM.matcher(text);
        Matcher buyNow = BUY_NOW.matcher(text);
        if (maximum.matches()) {
            if (maximum.group(1).isEmpty()) {
                throw new IllegalArgumentException("give the maximum, as in: " + paddle + " max 200");
            }
            return SaleWord.maximum(lot, amount(maximum.group(1)), paddle);
        }
        if (buyNow.matches()) {
            return SaleWord.buyNow(lot, buyNow.group(1).isEmpty() ? buyNowCents(lot) : amount(buyNow.group(1)), paddle);
        }
        return SaleWord.bid(lot, amounts.applyAsLong(text), paddle);
    }

    private long buyNowCents(String number) {
        LotInfo lot = known(number);
        if (lot.hasFixedPrice()) {
            return lot.priceCents(); // The sale says so if it is sold out.
        }
        if (lot.amounts().buyNowCents() == null) {
            throw new IllegalArgumentException("lot " + lot.lot() + " cannot be bought now"
                    + (lot.isOpen()
                            ? "; enter a bid of at least " + money.apply(lot.minimumCents())
                            : "; it is " + lot.phase().word()));
        }
        return lot.amounts().buyNowCents();
    }

    SaleWord named(String rest) {
        String[] who = rest.split("\\s+", 2);
        if (who.length < 2 || !who[0].matches("\\p{Nd}+")) {
            throw new IllegalArgumentException("write it like: name 47 Anna Berger");
        }
        if (who[1].matches("[\\p{Nd}.,\\s]+")) {
            doubt = "This gives paddle " + who[0] + " the name '" + who[1] + "'; for a bid, leave out 'name'.";
        }
        return SaleWord.paddle(paddle(who[0]), who[1]);
    }

    /** Reads a maximum or a buy-now price. Only a plain bid may have spaces between its digits. */
    private long amount(String text) {
        if (SEVERAL_NUMBERS.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is more than one number; write the amount without spaces");
        }
        return amounts.applyAsLong(text);
    }

    private static int paddle(String digits) {
        int paddle = Digits.number(digits).orElse(0);
        if (paddle < 1 || paddle > SaleWord.PADDLE_MAX) {
            throw new IllegalArgumentException(
                    "a paddle number must be 1 to " + SaleWord.PADDLE_MAX + ", not " + digits);
        }
        return paddle;
    }
}
