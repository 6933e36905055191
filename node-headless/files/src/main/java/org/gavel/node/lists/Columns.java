package org.gavel.node.lists;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.node.lists.table.Row;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.money.Currencies;

/**
 * Gives the columns of a table their meanings. The user's choices come first. Every other pair of column and meaning
 * gets a score from the header's words and the column's content, and the pairs are taken from the highest score down.
 * Where that leaves real doubt, there is a question for the user.
 */
final class Columns {
    /** A header with this score says what its column holds. */
    static final int DEFINITE = 70;

    private static final int SCORE_MIN = 40;
    /** Two scores that differ by less than this are too close to choose between. */
    private static final int MARGIN = 15;

    /** A text that is this many times as long as another describes a lot, while the other names it. */
    private static final double DESCRIPTION_LENGTH_FACTOR = 1.5;

    /** A wrong guess about these changes what is sold or who pays. A doubt about the others is only noted. */
    private static final Set<Meaning> ESSENTIAL = Set.of(
            Meaning.LOT,
            Meaning.TITLE,
            Meaning.START_PRICE,
            Meaning.STEP,
            Meaning.RESERVE,
            Meaning.BUY_NOW,
            Meaning.FIXED_PRICE,
            Meaning.PADDLE,
            Meaning.BID,
            Meaning.NAME);

    /** These words make a limit one for each guest. */
    private static final Set<String> PER_GUEST = Set.of("per", "pro", "je", "each", "person", "guest", "bidder");

    /** These words tell a guest's own contact details apart. Any other, such as 'host', may mean another person. */
    private static final Pattern OWN_CONTACT = Pattern.compile("home|work|office|day|evening|other|alternative|\\d");

    /** Matches the joined words of a header that may state what a prize is worth, such as 'Ticket price'. */
    private static final Pattern FACE_VALUE = Pattern.compile("(?!.*(?:fix|festpreis)).*(?:ticket|seat|setprice).*");

    private static final Pattern TURKISH_LAST_NAME = Pattern.compile("soy(?:adi?|isim)");
    private static final Pattern GERMAN_FIXED_PRICE = Pattern.compile(".*(?:fest|fix)preis.*");

    /** Matches the joined words of a header that names a category and nothing else. */
    private static final Pattern CATEGORY = Pattern.compile(
            "(?:item|lot|auction|product|artikel|los)?(?:categor(?:y|ies?|ias?)|kategori(?:en?)?|rubrik)(?:name)?");

    /** These headers name the category unless another matches {@link #CATEGORY}. */
    private static final Pattern LIKE_CATEGORY = Pattern.compile(
            "rubriek(?:en)?|rubriken|rubriques?|rubros?|(?:waren|produkt|artikel)gruppe"
                    + "|(?:product|artikel)groep|(?:kavel|produkt|urun|lot|eser)?[ck]ategori(?:e|een|si|ler|adi)|categori[ae]d(?:u|el)lot(?:e|to)?");

    /** Matches the joined words of a header that may name the currency of the prices, or else a coin or a motto. */
    private static final Pattern CURRENCY = Pattern.compile(
            ".*(?:currency|wahrung|waehrung|devise|monnaie|moneda|moeda|divisa|valuta|munt|parabirimi|doviz).*");

    private record Column(int index, String header, Vocabulary.Match match, Content content) {
        int score(Meaning meaning) {
            return match.score(meaning) == 0 ? 0 : match.score(meaning) - content.penalty(meaning);
        }

        boolean says(Pattern joinedWords) {
            return joinedWords
                    .matcher(String.join("", Vocabulary.words(header)))
                    .matches();
        }

        String letter() {
            return Row.columnName(index);
        }

        String key() {
            return "column " + letter();
        }

        String label() {
            return header.isEmpty() ? key() : header;
        }
    }

    private record Pair(Column column, Meaning meaning, int score) {}

    private final Table table;
    private final ListKind kind;
    private final Advice advice;
    private final TableHeader header;
    private final List<Row> rows;
    private final List<Column> all;
    private final Map<Meaning, Column> assigned = new EnumMap<>(Meaning.class);
    /** Holds the close second choices for the meanings that are not essential. */
    private final Map<Meaning, Column> runnersUp = new EnumMap<>(Meaning.class);

    /** Holds the columns after the first for the meanings that a list may have several times. */
    private final Map<Column, Meaning> further = new LinkedHashMap<>();

    private final Set<Column> chosenByUser = new HashSet<>();
    private final List<ListQuestion> questions = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private boolean limitBesideFixedPrice;

    Columns(Table table, ListKind kind, Map<String, Meaning> choices, Advice advice) {
        this.advice = advice;
        this.table = table;
        this.kind = kind;
        header = TableHeader.find(table.rows(), kind.vocabulary(), choices.keySet());
        rows = table.rows().stream()
                .filter(row -> row.number() > header.lastRow())
                .toList();
        List<Row> full = rows.stream().filter(row -> row.filled() > 1).toList();
        int width =
                table.rows().stream().mapToInt(row -> row.cells().size()).max().orElse(0);
        all = IntStream.range(0, width)
                .filter(i -> !header.name(i).isEmpty()
                        || rows.stream().anyMatch(row -> !row.cell(i).isEmpty()))
                .mapToObj(i -> new Column(
                        i,
                        header.name(i),
                        kind.vocabulary().match(header.name(i)),
                        new Content(full.isEmpty() ? rows : full, i)))
                .toList();
        choices.forEach(this::choose);
        if (questions.isEmpty()) {
            settleCurrency();
            assignByScore();
            if (kind == ListKind.LOTS) {
                completeLots();
                settleUnusedPrices();
                settleValue();
                settleCategory();
                askAboutUnknownAmounts();
            } else if (kind == ListKind.BIDS) {
                completeBids();
            } else {
                completeGuests();
            }
            runnersUp.values().removeIf(column -> !isFree(column));
            runnersUp.forEach((meaning, column) -> notes.add("'" + column.label() + "' could also be the "
                    + meaning.words() + "; to use it, " + adviceToChoose(column, meaning)));
        }
    }

    private void choose(String key, Meaning meaning) {
        List<Column> named = all.stream()
                .filter(column -> TableHeader.isSame(column.header(), key))
                .toList();
        List<Column> lettered = all.stream()
                .filter(column ->
                        column.key().equalsIgnoreCase(key) || column.key().equalsIgnoreCase("column " + key))
                .toList();
        List<Column> found = named.isEmpty() || key.startsWith("column ") && !lettered.isEmpty() ? lettered : named;
        if (found.isEmpty()) {
            ask("has no column '" + key + "'", "its columns are " + labels(all, ", "), List.of());
        } else if (found.size() > 1) {
            ask(
                    "has several columns '" + key + "'",
                    "name one by its letter, such as " + option(found.get(0), meaning),
                    found);
        } else if (!kind.meanings().contains(meaning)) {
            ask("cannot have a column for the " + meaning.words(), "choose another meaning", found);
        } else if (has(meaning) && assigned.get(meaning) != found.get(0) && meaning.isContact()) {
            chosenByUser.add(found.get(0));
            assigned.values().remove(found.get(0));
            further.put(found.get(0), meaning);
        } else if (has(meaning) && assigned.get(meaning) != found.get(0)) {
            ask(
                    "can have only one " + meaning.words() + ", but "
                            + labels(List.of(assigned.get(meaning), found.get(0)), " and ") + " were chosen",
                    "ignore one of them",
                    List.of(assigned.get(meaning), found.get(0)));
        } else {
            chosenByUser.add(found.get(0));
            assigned.values().remove(found.get(0));
            further.remove(found.get(0));
            if (meaning != Meaning.IGNORE) {
                assigned.put(meaning, found.get(0));
            }
        }
    }

    /** A column gives the currency if its header and a cell say so, or if an unknown one holds nothing else. */
    private void settleCurrency() {
        for (Column column : kind == ListKind.GUESTS ? List.<Column>of() : free()) {
            List<String> cells = rows.stream()
                    .map(row -> row.cell(column.index()).text())
                    .filter(text -> !text.isEmpty())
                    .toList();
            if (TableHeader.isSame(column.header(), Meaning.CURRENCY.words())
                    || column.says(CURRENCY) && cells.stream().anyMatch(Currencies::isRecognised)
                    || !column.match().known()
                            && !cells.isEmpty()
                            && cells.stream().allMatch(Currencies::isUnmistakable)) {
                assigned.putIfAbsent(Meaning.CURRENCY, column);
            }
        }
    }

    private void assignByScore() {
        List<Pair> pairs = free().stream()
                .flatMap(column -> kind.meanings().stream().map(each -> new Pair(column, each, column.score(each))))
                .filter(pair -> pair.score() >= SCORE_MIN)
                .sorted(Comparator.comparingInt(Pair::score).reversed())
                .toList();
        for (Pair pair : pairs) {
            if (!has(pair.meaning()) && isFree(pair.column())) {
                assigned.put(pair.meaning(), pair.column());
                pairs.stream()
                        .filter(other -> other.meaning() == pair.meaning()
                                && isFree(other.column())
                                && pair.score() - other.score() < MARGIN)
                        .findFirst()
                        .ifPresent(rival -> doubt(pair.meaning(), pair.column(), rival.column()));
            }
        }
    }

    private void doubt(Meaning meaning, Column first, Column second) {
        if (ESSENTIAL.contains(meaning)) {
            ask(
                    "has two columns that could be the " + meaning.words() + ", "
                            + labels(List.of(first, second), " and "),
                    "choose one, for example with " + option(first, meaning),
                    List.of(first, second));
        } else if (!second.content().isEmpty()) {
            runnersUp.put(meaning, second);
        }
    }

    /** All three columns hold numbers, so only a header can give them another order than the documented one. */
    private void completeBids() {
        List<Meaning> wanted = kind.meanings();
        if (header.firstRow() == 0 && all.size() >= wanted.size()) {
            assigned.clear();
            IntStream.range(0, wanted.size()).forEach(i -> assigned.put(wanted.get(i), all.get(i)));
        }
        wanted.stream().filter(meaning -> !has(meaning)).findFirst().ifPresent(meaning -> askFor(meaning, free()));
    }

    /** Settles by content what the headers of a list of lots leave open. */
    private void completeLots() {
        if (!has(Meaning.LOT) && header.score() > 0) {
            unknown().stream()
                    .filter(column -> column == all.get(0) && column.content().isNumbering())
                    .findFirst()
                    .ifPresent(column -> assigned.put(Meaning.LOT, column));
        }
        settleBuyNow();
        if (has(Meaning.FIXED_PRICE)
                && auctionedRow(assigned.get(Meaning.FIXED_PRICE)).isPresent()) {
            assigned.remove(Meaning.FIXED_PRICE);
        }
        settleLimit();
        Column description = assigned.get(Meaning.DESCRIPTION);
        List<Column> texts =
                unknown().stream().filter(column -> column.content().isText()).toList();
        if (has(Meaning.TITLE)) {
            askWhetherTitleIsSeller();
            askWhetherLotIsTitle();
        } else if (description != null && !chosenByUser.contains(description)) {
            takeTitleFromDescriptions();
        } else if (texts.size() == 1 && header.score() > 0) {
            assigned.put(Meaning.TITLE, texts.get(0));
        } else {
            askFor(Meaning.TITLE, texts);
            return;
        }
        if (!has(Meaning.LOT)) {
            settleIdentifiers();
        }
        if (!has(Meaning.START_PRICE)) {
            free().stream()
                    .filter(column -> column.match().score(Meaning.START_PRICE) > 0
                            ? column.content().isNumbers()
                            : !column.match().known() && column.content().isMoney())
                    .findFirst()
                    .ifPresent(this::askWhetherStartPrice);
            free().stream()
                    .filter(column ->
                            column.content().isNumbers() && column.match().score(Meaning.BUY_NOW) == 0)
                    .findFirst()
                    .ifPresent(column -> notes.add("no column gives start prices; to take them from '" + column.label()
                            + "', " + adviceToChoose(column, Meaning.START_PRICE)));
            noteReserveWithoutStartPrice();
        } else if (!isDefinite(Meaning.START_PRICE)) {
            questionVaguePrice();
        }
    }

    /** Such a column may hold the reserves under a misspelt header, so that lots would sell below them. */
    private void askAboutUnknownAmounts() {
        if (!questions.isEmpty()) {
            return;
        }
        Meaning likeliest = Stream.of(Meaning.START_PRICE, Meaning.RESERVE, Meaning.BUY_NOW)
                .filter(meaning -> !has(meaning))
                .findFirst()
                .orElse(Meaning.VALUE);
        all.stream()
                .filter(this::holdsUnknownAmounts)
                .forEach(column -> ask(
                        "has amounts in '" + column.label() + "', a column that Gavel does not know",
                        "say what they are, for example with " + option(column, likeliest) + ", or leave them out with "
                                + option(column, Meaning.IGNORE),
                        List.of(column)));
    }

    /** An unknown word beside a vague word for a price, as in 'Reserv price', makes a header unknown too. */
    private boolean holdsUnknownAmounts(Column column) {
        Vocabulary.Match match = column.match();
        boolean unknown = !match.known()
                || !match.whole()
                        && match.best() < DEFINITE
                        && match.scores().keySet().stream().anyMatch(Meaning::isAmount);
        // Cells beyond the header of a text are reported as a mistake of their rows.
        boolean surplus = table.isText()
                && header.firstRow() > 0
                && column.index() >= header.names().size();
        return kind == ListKind.LOTS
                && unknown
                && !surplus
                && isFree(column)
                && column.content().mayBePrices();
    }

    /**
     * Makes a description the title, and the longest other one the description. Among headers that say the same, the
     * title is the longest text that is clearly shorter than the longest of all.
     */
    private void takeTitleFromDescriptions() {
        Column first = assigned.remove(Meaning.DESCRIPTION);
        List<Column> longestFirst = free().stream()
                .filter(column -> column == first
                        || column.score(Meaning.DESCRIPTION) >= SCORE_MIN
                                && column.content().isText())
                .sorted(Comparator.comparingDouble(column -> -column.content().meanLength()))
                .toList();
        double longest = longestFirst.get(0).content().meanLength();
        Column title = longestFirst.stream()
                .filter(column -> first.score(Meaning.DESCRIPTION) - column.score(Meaning.DESCRIPTION) < MARGIN
                        && column.content().filled() >= first.content().filled()
                        && column.content().meanLength() * DESCRIPTION_LENGTH_FACTOR <= longest)
                .findFirst()
                .orElse(first);
        assigned.put(Meaning.TITLE, title);
        longestFirst.stream()
                .filter(this::isFree)
                .findFirst()
                .ifPresent(column -> assigned.put(Meaning.DESCRIPTION, column));
    }

    /** Words stand for the lots under 'ID', or in a first column. Elsewhere, a 'Code' may be a voucher's secret. */
    private void settleIdentifiers() {
        for (Column column : free()) {
            if (column.match().score(Meaning.LOT) > 0
                    && column.match().score(Meaning.TITLE) == 0
                    && column.content().isText()) {
                boolean complete = rows.stream()
                        .filter(row ->
                                row.filled() > 1 && row.cell(column.index()).isEmpty())
                        .allMatch(row ->
                                Layout.isTotalLabel(in(row, Meaning.TITLE).text()));
                boolean meant =
                        column == all.get(0) && column.match().whole() || TableHeader.isSame(column.header(), "id");
                if (meant && complete && column.content().isIdentifiers()) {
                    assigned.put(Meaning.LOT, column);
                    return;
                }
                notes.add("'" + column.label() + "' was left out; if it holds lot numbers, "
                        + adviceToChoose(column, Meaning.LOT));
            }
        }
    }

    /**
     * 'BIN' is short for 'buy it now', but a 'Bin' may be where the lot is stored. A vague header therefore counts only
     * in capitals or above money, because a wrong buy-now price would sell the lot.
     */
    private void settleBuyNow() {
        Column column = assigned.get(Meaning.BUY_NOW);
        if (column != null && !isDefinite(Meaning.BUY_NOW)) {
            boolean capitals = column.header().equals(column.header().toUpperCase(Locale.ROOT));
            Content content = column.content();
            boolean couldBePrices = !content.isNumbering() && (content.hasNumber() || content.isBlank());
            if (!content.isMoney() && !(capitals && couldBePrices)) {
                assigned.remove(Meaning.BUY_NOW);
            }
        }
        if (!has(Meaning.BUY_NOW)) {
            free().stream()
                    .filter(other -> other.match().score(Meaning.BUY_NOW) > 0
                            && !other.content().isBlank())
                    .forEach(other -> notes.add("'" + other.label() + "' was left out; if it holds buy-now prices, "
                            + adviceToChoose(other, Meaning.BUY_NOW)));
        }
    }

    /**
     * A 'Ticket price' is only what a prize is worth if all its lots have start prices, and one is clearly auctioned.
     * Returns the row of that lot.
     */
    private Optional<Row> auctionedRow(Column column) {
        if (chosenByUser.contains(column) || !column.says(FACE_VALUE)) {
            return Optional.empty();
        }
        List<Row> priced = rows.stream()
                .filter(row -> Content.isAboveZero(row.cell(column.index()))
                        && !Layout.isTotalLabel(in(row, Meaning.TITLE).text()))
                .toList();
        if (!priced.stream().allMatch(row -> Content.isAboveZero(in(row, Meaning.START_PRICE)))) {
            return Optional.empty();
        }
        return priced.stream()
                .filter(row -> differs(row, Meaning.START_PRICE, column)
                        || differs(row, Meaning.BUY_NOW, column)
                        || Content.isAboveZero(in(row, Meaning.STEP))
                        || Content.isAboveZero(in(row, Meaning.RESERVE)))
                .findFirst();
    }

    /** Returns whether a row has an amount with this meaning, and a different one in the column. */
    private boolean differs(Row row, Meaning meaning, Column column) {
        Row.Cell first = in(row, meaning);
        Row.Cell second = Prices.withoutUnit(row.cell(column.index()));
        if (!Content.isAboveZero(first) || !Content.isAboveZero(second)) {
            return false;
        }
        Prices prices = new Prices(List.of(first.text(), second.text()), (char) 0, table.separator());
        try {
            return !prices.cents(first).equals(prices.cents(second));
        } catch (IllegalArgumentException e) {
            return !first.text().replaceAll("\\D", "").equals(second.text().replaceAll("\\D", ""));
        }
    }

    /**
     * A 'Limit' is the reserve in German. Beside a fixed price, which has no reserve, it is the quantity, unless that
     * price has a German header too.
     */
    private void settleLimit() {
        Column limit = assigned.get(Meaning.RESERVE);
        if (limit == null || chosenByUser.contains(limit) || limit.content().isMoney()) {
            return;
        }
        List<String> words = Vocabulary.words(limit.header());
        Map<Boolean, List<Row>> byFixedPrice = rows.stream()
                .filter(row -> !Prices.isEmptyOrZero(in(row, Meaning.RESERVE)))
                .collect(Collectors.partitioningBy(row -> !Prices.isEmptyOrZero(in(row, Meaning.FIXED_PRICE))));
        if (!words.contains("limit") || byFixedPrice.get(true).isEmpty()) {
            return;
        }
        assigned.remove(Meaning.RESERVE);
        limitBesideFixedPrice = true;
        if (assigned.get(Meaning.FIXED_PRICE).says(GERMAN_FIXED_PRICE)
                || byFixedPrice.get(false).stream()
                        .anyMatch(row -> !row.cell(limit.index()).text().equals("1"))) {
            ask(
                    "has numbers in '" + limit.label() + "' that could be quantities or reserves",
                    "give each its own column, or choose with " + option(limit, Meaning.QUANTITY) + " or "
                            + option(limit, Meaning.RESERVE),
                    List.of(limit));
        } else if (has(Meaning.QUANTITY) || words.stream().anyMatch(PER_GUEST::contains)) {
            notes.add("'" + limit.label() + "' was left out, because Gavel has no limit per guest; if it is the"
                    + " number for sale, " + adviceToChoose(limit, Meaning.QUANTITY));
        } else {
            assigned.put(Meaning.QUANTITY, limit);
            notes.add("'" + limit.label() + "' was read as the number for sale; if it holds reserves, "
                    + advice.make(
                            List.of(option(limit, Meaning.RESERVE), option(Meaning.FIXED_PRICE, Meaning.IGNORE))));
        }
    }

    /** Asks about each column that is named as a price, if its lots could sell for too little without it. */
    private void settleUnusedPrices() {
        if (!questions.isEmpty()) {
            return;
        }
        for (Column column : free()) {
            if (column.match().score(Meaning.FIXED_PRICE) >= DEFINITE) {
                settleUnusedFixedPrice(column);
            } else if (column.match().score(Meaning.START_PRICE) >= SCORE_MIN) {
                settleUnusedStartPrice(column);
            }
        }
    }

    private void settleUnusedFixedPrice(Column column) {
        Optional<Row> auctioned = auctionedRow(column);
        boolean passedOver = isChosen(Meaning.FIXED_PRICE) && column.says(FACE_VALUE) && !isOnlyPriceOfALot(column);
        if (auctioned.isPresent()) {
            notes.add("'" + column.label() + "' was left out, because row "
                    + auctioned.get().number()
                    + " also has prices for bidding; remove those if many can buy such a lot, or "
                    + adviceToChoose(column, Meaning.BUY_NOW));
        } else if (!passedOver && !column.content().saysNo()) {
            askAboutUnusedPrice(column);
        }
    }

    /** A 'Price' that differs from a lot's start price is something else, usually what the lot is worth. */
    private void settleUnusedStartPrice(Column column) {
        if (!isOnlyPriceOfALot(column)) {
            return;
        }
        if (isChosen(Meaning.START_PRICE) || titledRows().anyMatch(row -> differs(row, Meaning.START_PRICE, column))) {
            notes.add("'" + column.label() + "' was left out, although some rows have no other price; if they are"
                    + " lots, give them a start price or a fixed price");
        } else {
            askAboutUnusedPrice(column);
        }
    }

    private boolean isOnlyPriceOfALot(Column column) {
        return titledRows()
                .anyMatch(row -> Content.isPrice(row.cell(column.index()))
                        && Prices.isEmptyOrZero(in(row, Meaning.START_PRICE))
                        && Prices.isEmptyOrZero(in(row, Meaning.FIXED_PRICE)));
    }

    private Stream<Row> titledRows() {
        return rows.stream()
                .filter(row -> !in(row, Meaning.TITLE).isEmpty()
                        && !Layout.isTotalLabel(in(row, Meaning.TITLE).text()));
    }

    private void askAboutUnusedPrice(Column column) {
        boolean digits = column.content().hasDigits();
        String example = has(Meaning.FIXED_PRICE) ? "" : ", such as " + option(column, Meaning.FIXED_PRICE);
        ask(
                "has a column '" + column.label() + "' that is named as a price, but "
                        + (digits ? "is not used" : "holds no amounts"),
                (digits ? "choose what it holds" + example : "write the prices into it") + ", or leave it out with "
                        + option(column, Meaning.IGNORE),
                List.of(column));
    }

    private void settleValue() {
        free().stream()
                .filter(column -> column.match().value()
                        && (column.content().hasNumber()
                                || column.content().isEmpty() && column.match().whole()))
                .min(Comparator.comparing((Column column) -> column.content().isEmpty())
                        .thenComparing(column -> !column.match().whole()))
                .ifPresent(column -> assigned.putIfAbsent(Meaning.VALUE, column));
    }

    /** A category takes only a column that is left over, so that it never changes a title or a price. */
    private void settleCategory() {
        Stream.of(CATEGORY, LIKE_CATEGORY)
                .flatMap(words -> free().stream().filter(column -> column.says(words) && keepsItsHeader(column)))
                .findFirst()
                .ifPresent(column -> assigned.putIfAbsent(Meaning.CATEGORY, column));
    }

    /** Returns false if a second table uses the column for something else, such as private notes. */
    private boolean keepsItsHeader(Column column) {
        return rows.stream()
                .flatMap(row -> TableHeader.within(row, kind.vocabulary()).stream())
                .map(repeated -> repeated.name(column.index()))
                .allMatch(name -> name.isEmpty() || TableHeader.isSame(name, column.header()));
    }

    /** 'Price' is the start price only if no unknown word qualifies it and no other amounts could be. */
    private void questionVaguePrice() {
        Column price = assigned.get(Meaning.START_PRICE);
        if (!questions.isEmpty() || price.content().isEmpty()) {
            return;
        }
        free().stream()
                .filter(column -> !column.match().known() || column.match().score(Meaning.START_PRICE) > 0)
                .filter(column -> column.content().isAmounts())
                .findFirst()
                .ifPresent(rival -> doubt(Meaning.START_PRICE, price, rival));
        if (questions.isEmpty() && !price.match().whole()) {
            askWhetherStartPrice(price);
        }
    }

    /** A 'Minimum price' is the reserve, but the author of a list without start prices may mean those. */
    private void noteReserveWithoutStartPrice() {
        Column reserve = assigned.get(Meaning.RESERVE);
        if (reserve != null && !isChosen(Meaning.RESERVE) && reserve.score(Meaning.START_PRICE) > 0) {
            notes.add("'" + reserve.label() + "' was read as the reserve; if it holds start prices, "
                    + adviceToChoose(reserve, Meaning.START_PRICE));
        }
    }

    private void askWhetherStartPrice(Column column) {
        ask(
                "has amounts in '" + column.label() + "' that could be the start prices",
                "choose what they are, for example with " + option(column, Meaning.START_PRICE) + " or "
                        + option(column, Meaning.IGNORE),
                List.of(column));
    }

    /** Words under 'Lot' may be labels, such as the colours of tables, or they may be the titles. */
    private void askWhetherLotIsTitle() {
        Column lot = assigned.get(Meaning.LOT);
        if (lot != null
                && !chosenByUser.contains(lot)
                && !chosenByUser.contains(assigned.get(Meaning.TITLE))
                && lot.content().isWords()) {
            ask(
                    "has words in '" + lot.label() + "' that could be titles or lot numbers",
                    "choose with " + option(lot, Meaning.TITLE) + " or " + option(lot, Meaning.LOT),
                    List.of(lot));
        }
    }

    /** On a donation form, 'Name' is the donor's name. It stands beside an address or an 'Item description'. */
    private void askWhetherTitleIsSeller() {
        Column title = assigned.get(Meaning.TITLE);
        boolean form = all.stream()
                .anyMatch(column -> column.match().contact()
                        || column == assigned.get(Meaning.DESCRIPTION)
                                && column.match().score(Meaning.TITLE) > 0);
        if (form
                && !has(Meaning.SELLER)
                && !chosenByUser.contains(title)
                && title.match().score(Meaning.SELLER) > 0) {
            ask(
                    "has a column '" + title.label() + "' that could name the lots or their sellers",
                    "choose with " + option(title, Meaning.TITLE) + " or " + option(title, Meaning.SELLER),
                    List.of(title));
        }
    }

    /** A list without paddles is complete, because its guests can be numbered. */
    private void completeGuests() {
        settlePaddles();
        if (has(Meaning.LAST_NAME)
                && !has(Meaning.NAME)
                && assigned.get(Meaning.LAST_NAME).says(TURKISH_LAST_NAME)) {
            free().stream()
                    .filter(column -> Vocabulary.words(column.header()).equals(List.of("ad")))
                    .findFirst()
                    .ifPresent(column -> assigned.putIfAbsent(Meaning.FIRST_NAME, column));
        }
        if (isDefinite(Meaning.FIRST_NAME) && isDefinite(Meaning.LAST_NAME) && !isDefinite(Meaning.NAME)) {
            assigned.remove(Meaning.NAME); // A vague column, such as 'Guest type', must not replace both parts.
        }
        if (!hasNames()) {
            askFor(
                    Meaning.NAME,
                    free().stream().filter(column -> column.content().isText()).toList());
        }
        for (Meaning meaning : List.of(Meaning.PHONE, Meaning.EMAIL)) {
            if (has(meaning) && !isChosen(meaning)) {
                addFurtherContacts(meaning);
            }
        }
    }

    /**
     * Leaves out a column that has IDs such as 'INV-001' and not a single paddle, so that the guests can be numbered.
     */
    private void settlePaddles() {
        Column column = assigned.get(Meaning.PADDLE);
        if (column != null
                && !isChosen(Meaning.PADDLE)
                && !column.content().isEmpty()
                && rows.stream()
                        .map(row -> in(row, Meaning.PADDLE))
                        .allMatch(cell ->
                                Findings.isReadable(cell) && GuestRows.paddle(TableHeader.oneLine(cell.text())) == 0)) {
            assigned.remove(Meaning.PADDLE);
            notes.add("'" + column.label() + "' was left out, because a paddle is a number from 1 to "
                    + SaleWord.PADDLE_MAX);
        }
    }

    /** Keeps the other columns with a guest's own contact details, and notes those that may be another person's. */
    private void addFurtherContacts(Meaning meaning) {
        Map<Boolean, List<Column>> byOwn = free().stream()
                .filter(column ->
                        column.score(meaning) >= SCORE_MIN && column.content().hasContact())
                .collect(Collectors.partitioningBy(this::isOwnContact));
        byOwn.get(true).forEach(column -> further.put(column, meaning));
        for (Column column : byOwn.get(false)) {
            runnersUp.remove(meaning, column);
            List<String> choices = Stream.of(List.of(assigned.get(meaning)), byOwn.get(true), List.of(column))
                    .flatMap(List::stream)
                    .map(kept -> option(kept, meaning))
                    .toList();
            notes.add("'" + column.label() + "' was left out, because it may be another person's; to keep it too, "
                    + advice.make(choices));
        }
    }

    private boolean isOwnContact(Column column) {
        String rest = Vocabulary.words(column.header()).stream()
                .filter(OWN_CONTACT.asMatchPredicate().negate())
                .collect(Collectors.joining(" "));
        return kind.vocabulary().match(rest).whole();
    }

    private void askFor(Meaning meaning, List<Column> candidates) {
        String example = candidates.isEmpty() ? advice.choice("A", meaning) : option(candidates.get(0), meaning);
        String remedy = "choose what each column holds, for example with " + example;
        List<Column> asked = candidates.isEmpty() ? all : candidates;
        if (header.firstRow() == 0) {
            String addOne = "add one, such as: " + kind.exampleHeader() + "; or " + remedy;
            UnknownHeader.in(rows)
                    .ifPresentOrElse(
                            row -> ask(
                                    "has no header row with known words, but begins with " + row.quoted(),
                                    row.remedy(asked.get(0).index(), meaning, advice) + "; otherwise " + addOne,
                                    asked),
                            () -> ask("has no header row", addOne, asked));
        } else {
            ask(
                    "has no column that is recognised as the " + meaning.words() + " among " + labels(all, ", "),
                    remedy,
                    asked);
        }
    }

    private void ask(String doubt, String remedy, List<Column> about) {
        questions.add(new ListQuestion(
                ListQuestion.Topic.COLUMNS,
                doubt,
                remedy,
                about.stream().map(Column::letter).toList()));
    }

    private String option(Column column, Meaning meaning) {
        boolean unique = all.stream()
                        .filter(other -> TableHeader.isSame(other.header(), column.header()))
                        .count()
                == 1;
        return advice.choice(unique ? column.header() : column.letter(), meaning);
    }

    private String adviceToChoose(Column column, Meaning meaning) {
        return advice.make(List.of(option(column, meaning)));
    }

    private static String labels(List<Column> columns, String separator) {
        return columns.stream().map(column -> "'" + column.label() + "'").collect(Collectors.joining(separator));
    }

    private boolean isFree(Column column) {
        return !chosenByUser.contains(column) && !assigned.containsValue(column) && !further.containsKey(column);
    }

    private List<Column> free() {
        return all.stream().filter(this::isFree).toList();
    }

    private List<Column> unknown() {
        return free().stream().filter(column -> !column.match().known()).toList();
    }

    boolean has(Meaning meaning) {
        return assigned.containsKey(meaning);
    }

    private boolean isChosen(Meaning meaning) {
        return chosenByUser.contains(assigned.get(meaning));
    }

    /** Returns whether a 'Limit' stands beside fixed prices, so that it was not taken as the reserve. */
    boolean hasLimitBesideFixedPrice() {
        return limitBesideFixedPrice;
    }

    /** Returns whether a column has this meaning beyond doubt. */
    boolean isDefinite(Meaning meaning) {
        return has(meaning)
                && (chosenByUser.contains(assigned.get(meaning))
                        || assigned.get(meaning).match().best() >= DEFINITE);
    }

    /** Returns whether another header gives each used column the same meaning. */
    boolean agreesWith(TableHeader other) {
        return assigned.entrySet().stream().allMatch(entry -> {
            String name = other.name(entry.getValue().index());
            return name.isEmpty()
                    || TableHeader.isSame(name, entry.getValue().header())
                    || kind.vocabulary().match(name).score(entry.getKey()) >= SCORE_MIN;
        });
    }

    Table table() {
        return table;
    }

    ListKind kind() {
        return kind;
    }

    TableHeader header() {
        return header;
    }

    /** Returns the rows below the header. */
    List<Row> rows() {
        return rows;
    }

    /** Returns what the user must settle. */
    List<ListQuestion> questions() {
        return questions;
    }

    List<String> notes() {
        return notes;
    }

    /** Returns the cell with this meaning. A fixed price comes without a remark such as 'each', and 'false' is none. */
    Row.Cell in(Row row, Meaning meaning) {
        Row.Cell written = has(meaning) ? row.cell(assigned.get(meaning).index()) : Row.EMPTY;
        Row.Cell cell = meaning.isNumeric() ? written.withAsciiDigits() : written;
        if (meaning != Meaning.FIXED_PRICE) {
            return cell;
        }
        return Content.isFalse(cell) ? Row.EMPTY : Prices.withoutUnit(cell);
    }

    /** Returns the cells of all columns with this meaning, each with its header, and the best column first. */
    List<Map.Entry<String, Row.Cell>> allIn(Row row, Meaning meaning) {
        return Stream.concat(
                        Stream.ofNullable(assigned.get(meaning)),
                        further.keySet().stream().filter(column -> further.get(column) == meaning))
                .map(column -> Map.entry(column.label(), row.cell(column.index())))
                .toList();
    }

    Advice advice() {
        return advice;
    }

    /** Returns the choice that gives the column with one meaning another. */
    String option(Meaning present, Meaning wanted) {
        return option(assigned.get(present), wanted);
    }

    boolean hasNames() {
        return has(Meaning.NAME) || has(Meaning.FIRST_NAME) || has(Meaning.LAST_NAME);
    }

    /** Returns the cell to the right of the one with this meaning. */
    Row.Cell after(Row row, Meaning meaning) {
        return has(meaning) ? row.cell(assigned.get(meaning).index() + 1).withAsciiDigits() : Row.EMPTY;
    }

    String letter(Meaning meaning) {
        return has(meaning) ? assigned.get(meaning).letter() : "";
    }

    /** Returns the column's header as it is written in the list. */
    String name(Meaning meaning) {
        return has(meaning) ? assigned.get(meaning).label() : meaning.words();
    }

    /** Describes this reading, given the names of all sheets. */
    Reading reading(List<String> sheets, Decoding decoding) {
        List<Reading.Column> columns = all.stream()
                .map(column -> new Reading.Column(
                        column.index(),
                        column.header(),
                        assigned.keySet().stream()
                                .filter(meaning -> assigned.get(meaning) == column)
                                .findFirst()
                                .orElse(further.getOrDefault(column, Meaning.IGNORE)),
                        holdsUnknownAmounts(column)))
                .toList();
        return new Reading(sheets, table.sheet(), header.firstRow(), columns, rows, decoding);
    }
}
