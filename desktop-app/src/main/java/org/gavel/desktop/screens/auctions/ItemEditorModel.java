package org.gavel.desktop.screens.auctions;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gavel.desktop.feed.Failures;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.node.client.ItemApi;
import org.gavel.protocol.auction.Item;
import org.gavel.protocol.client.ItemEdit;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.NewItem;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.text.PlainText;

/** Holds what the user has typed for a new or an edited item, checks it and sends it to the manager. */
final class ItemEditorModel {
    private static final long DEFAULT_INCREMENT_CENTS = 100;

    /** The item that is being edited, or null for a new one. */
    private final ItemInfo original;

    private final MoneyFormat money;
    private final Map<Field, String> texts = new EnumMap<>(Field.class);
    /** A required field that is empty counts as a mistake only after an attempt to save. */
    private boolean submitted;

    private boolean saving;
    private String refusal = "";

    /** The fields of the form, in the order in which it shows them. */
    enum Field {
        TITLE,
        DESCRIPTION,
        START_PRICE,
        INCREMENT,
        RESERVE,
        BUY_NOW
    }

    private ItemEditorModel(ItemInfo original, MoneyFormat money) {
        this.original = original;
        this.money = money;
    }

    static ItemEditorModel ofNewItem() {
        return new ItemEditorModel(null, MoneyFormat.ofEvent());
    }

    static ItemEditorModel of(ItemInfo item) {
        ItemEditorModel model = new ItemEditorModel(item, MoneyFormat.of(item));
        model.type(Field.TITLE, item.title());
        model.type(Field.DESCRIPTION, Objects.requireNonNullElse(item.description(), ""));
        model.type(Field.START_PRICE, model.money.format(item.startPriceCents()));
        model.type(Field.INCREMENT, model.money.format(item.incrementCents()));
        model.type(Field.RESERVE, item.reserveCents() == null ? "" : model.money.format(item.reserveCents()));
        model.type(Field.BUY_NOW, item.buyNowCents() == null ? "" : model.money.format(item.buyNowCents()));
        return model;
    }

    String heading() {
        return original == null ? "New item" : "Edit item";
    }

    String saveLabel() {
        return saving ? "Saving…" : original == null ? "Add item" : "Save changes";
    }

    void type(Field field, String text) {
        texts.put(field, text.strip());
    }

    String text(Field field) {
        return texts.getOrDefault(field, "");
    }

    /** Returns what is wrong with a field, or an empty string. */
    String error(Field field) {
        if (text(field).isEmpty()) {
            return !submitted
                    ? ""
                    : switch (field) {
                        case TITLE -> "Enter a title.";
                        case START_PRICE -> "Enter a start price.";
                        default -> "";
                    };
        }
        return switch (field) {
            case TITLE -> lengthError(field, Item.TITLE_CHARS_MAX);
            case DESCRIPTION -> lengthError(field, Item.DESCRIPTION_CHARS_MAX);
            default -> amountError(field);
        };
    }

    private String lengthError(Field field, int charsMax) {
        int length = text(field).length();
        return length <= charsMax ? "" : "Use at most " + charsMax + " characters. This has " + length + ".";
    }

    private String amountError(Field field) {
        long cents;
        try {
            cents = cents(field);
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
        if (field == Field.INCREMENT && cents == 0) {
            return "The increment must be at least " + shown().format(1) + ".";
        }
        if (field == Field.BUY_NOW) {
            return cents == 0
                    ? "Enter a price, or leave this empty."
                    : isBelow(cents, Field.RESERVE)
                            ? "The buy-now price must be at least the reserve."
                            : isBelow(cents, Field.START_PRICE)
                                    ? "The buy-now price must be at least the start price."
                                    : "";
        }
        boolean belowStart = field == Field.RESERVE && isBelow(cents, Field.START_PRICE);
        return belowStart ? "The reserve must be at least the start price." : "";
    }

    private boolean isBelow(long cents, Field other) {
        return !text(other).isEmpty() && error(other).isEmpty() && cents < cents(other);
    }

    /** Says how a field without an error was understood. */
    String hint(Field field) {
        boolean empty = text(field).isEmpty();
        return switch (field) {
            case TITLE, DESCRIPTION -> "";
            case START_PRICE -> empty ? "The lowest first bid" : "Bids start at " + shown().format(cents(field));
            case INCREMENT -> "Minimum raise of " + shown().format(incrementCents());
            case RESERVE ->
                empty
                        ? original != null && original.isReserveHidden() ? "Its hidden reserve stays" : "No reserve"
                        : "Not sold below " + shown().format(cents(field));
            case BUY_NOW -> empty ? "No buy-now price" : "Sold at once for " + shown().format(cents(field));
        };
    }

    /** Checks all fields and returns the first one that the user must correct. */
    Optional<Field> validate() {
        submitted = true;
        return Arrays.stream(Field.values())
                .filter(field -> !error(field).isEmpty())
                .findFirst();
    }

    /**
     * Sends the valid input and returns the item with its ID. An edit names only the fields that were changed, so that
     * it does not undo what somebody else has changed in the others.
     */
    CompletableFuture<ItemInfo> save(ItemApi house) {
        saving = true;
        refusal = "";
        String description = text(Field.DESCRIPTION).replace('\t', ' ');
        NewItem item = new NewItem(
                null,
                text(Field.TITLE),
                description.isEmpty() ? null : description,
                cents(Field.START_PRICE),
                incrementCents(),
                optionalCents(Field.RESERVE),
                optionalCents(Field.BUY_NOW),
                currency());
        if (original == null) {
            return house.addItem(item);
        }
        ItemEdit edit = new ItemEdit(
                ifChanged(original.title(), item.title()),
                ifChanged(Objects.requireNonNullElse(original.description(), ""), description),
                ifChanged(original.startPriceCents(), item.startPriceCents()),
                ifChanged(original.incrementCents(), item.incrementCents()),
                ifChanged(original.reserveCents(), item.reserveCents()),
                original.reserveCents() != null && item.reserveCents() == null,
                ifChanged(original.buyNowCents(), item.buyNowCents()),
                original.buyNowCents() != null && item.buyNowCents() == null,
                ifChanged(original.currency(), item.currency()));
        return house.editItem(original.id(), edit).thenApply(done -> ItemInfo.of(item.withId(original.id())));
    }

    /** Returns the currency in which the start price is typed, or else the item's present one, which may be null. */
    private String currency() {
        String typed = Money.currencyIn(List.of(text(Field.START_PRICE)));
        boolean isNew = !typed.isEmpty()
                && !typed.equals(money.currency())
                && MoneyFormat.ofEvent().currency().isEmpty();
        return isNew ? typed : original == null ? null : original.currency();
    }

    private MoneyFormat shown() {
        return currency() == null || !MoneyFormat.ofEvent().currency().isEmpty() ? money : new MoneyFormat(currency());
    }

    private static <T> T ifChanged(T before, T after) {
        return Objects.equals(before, after) ? null : after;
    }

    private long cents(Field field) {
        return shown().parse(text(field));
    }

    private Long optionalCents(Field field) {
        return text(field).isEmpty() ? null : (Long) cents(field);
    }

    private long incrementCents() {
        return text(Field.INCREMENT).isEmpty() ? DEFAULT_INCREMENT_CENTS : cents(Field.INCREMENT);
    }

    void failed(Throwable failure) {
        saving = false;
        String outcome = Failures.cause(failure) instanceof NoAnswerException
                ? "The item may or may not have been saved, so check the list before you try again: "
                : "Could not save the item: ";
        refusal = outcome + PlainText.line(Failures.message(failure));
    }

    boolean isSaving() {
        return saving;
    }

    /** Returns why the last attempt to save failed, or an empty string. */
    String refusal() {
        return refusal;
    }
}
