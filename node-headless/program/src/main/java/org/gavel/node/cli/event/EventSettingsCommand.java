package org.gavel.node.cli.event;

import java.util.List;
import java.util.Objects;
import org.gavel.node.cli.command.BidderCommand;
import org.gavel.node.cli.options.AmountConverter;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.EventSettings;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.text.language.EventLocales;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.ContactRequest;
import org.gavel.protocol.web.PaymentNote;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.Worded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows or changes what applies to a whole event. It also works in a cluster that is not a hosted event. */
@Command(
        name = "set",
        description =
                "Changes an event's settings, and shows them. An empty text removes any but the title and the currency.",
        footer = {"", "Example:", "  gavel-node event set --event \"Spring auction\" --goal 5000 --contact either"})
final class EventSettingsCommand extends BidderCommand {
    @Option(names = "--title", paramLabel = "TEXT", description = "the title that guests see")
    String title;

    @Option(
            names = "--currency",
            paramLabel = "SIGN",
            description = "the currency, also of prepared sales; only before the first bid")
    String currency;

    @Option(names = "--organisation", paramLabel = "NAME", description = "the name at the top of the bills")
    String organisation;

    @Option(
            names = "--goal",
            paramLabel = "AMOUNT",
            converter = AmountConverter.class,
            preprocessor = AmountConverter.class,
            description = "the amount to raise, for the projector; 0 removes it")
    Long goalCents;

    @Option(
            names = "--payment-note",
            paramLabel = "TEXT",
            description = "bank details or an https link, for bills and phones; " + PaymentNote.PLACEHOLDER
                    + " becomes the guest's paddle")
    String paymentNote;

    @Option(names = "--wifi", paramLabel = "NAME", description = "the guests' Wi-Fi, for the poster and the projector")
    String wifi;

    @Option(
            names = "--contact",
            paramLabel = "KIND",
            description = "what check-in asks for: none, phone, email or either")
    ContactRequest contact;

    @Option(
            names = "--language",
            paramLabel = "TAG",
            description = "the language and region of print and the projector, such as de or fr-CA")
    String language;

    @Option(
            names = "--winners",
            paramLabel = "KIND",
            description = "what the projector shows of winners: names (with prices) or paddles")
    Winners winners;

    /** What the projector shows of the winners. */
    enum Winners implements Worded {
        NAMES,
        PADDLES
    }

    @Override
    public int run(AuctionHouse house) {
        EventSettings before = await(EventSettings.read(house));
        EventSettings wanted;
        try {
            wanted = new EventSettings(
                    Objects.requireNonNullElse(title, before.title()),
                    Objects.requireNonNullElse(currency, before.currency()),
                    Objects.requireNonNullElse(organisation, before.organisation()),
                    Objects.requireNonNullElse(goalCents, before.goalCents()),
                    Objects.requireNonNullElse(paymentNote, before.paymentNote()),
                    Objects.requireNonNullElse(wifi, before.wifi()),
                    Objects.requireNonNullElse(contact, before.contact()),
                    language == null ? before.locale() : EventLocales.parse(language),
                    winners == null ? before.paddlesOnly() : winners == Winners.PADDLES);
            wanted.check(before);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
        Currencies.objection(typedCurrency(), wanted.currency()).ifPresent(message -> {
            throw CliException.usage(message);
        });
        await(wanted.save(house, before));
        show(wanted);
        return ExitCode.DONE;
    }

    @Override
    protected List<String> currenciesOfAmounts(AuctionHouse house) {
        return List.of(currency == null ? clusterCurrency(house) : currency);
    }

    private void show(EventSettings event) {
        Winners shown = event.paddlesOnly() ? Winners.PADDLES : Winners.NAMES;
        if (json()) {
            out(GSON.toJson(Json.object(
                    "title",
                    event.title(),
                    "currency",
                    event.currency(),
                    "organisation",
                    event.organisation(),
                    "goalCents",
                    event.goalCents(),
                    "paymentNote",
                    event.paymentNote(),
                    "wifi",
                    event.wifi(),
                    "contact",
                    event.contact().word(),
                    "language",
                    event.locale().toLanguageTag(),
                    "winners",
                    shown.word())));
            return;
        }
        line("Title", event.title());
        line("Currency", event.currency());
        line("Organisation", event.organisation());
        line("Goal", event.goalCents() == 0 ? "" : Amount.format(event.goalCents(), event.currency()));
        line("Payment note", event.paymentNote().replace("\n", " / "));
        line("Wi-Fi", event.wifi());
        line("Contact details", event.contact().word());
        line("Language", event.locale().toLanguageTag() + ", " + EventLocales.name(event.locale()));
        line("Winners on the projector", shown.word());
    }

    private void line(String name, String value) {
        out(PlainText.line(name + ": " + (value.isEmpty() ? "none" : value)));
    }
}
