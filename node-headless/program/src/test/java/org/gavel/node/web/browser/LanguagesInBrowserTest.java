package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.SoftAssertions;
import org.gavel.node.text.language.RegionalAmount;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.LotTexts;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.ledger.Amount;
import org.gavel.protocol.money.Currencies;
import org.gavel.protocol.money.Money;
import org.gavel.protocol.money.NumberStyle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Uses the page in other languages on the narrowest phone. It leaves screenshots in {@code target/languages}. */
@Tag("release")
class LanguagesInBrowserTest extends SharedSale {
    private static final String WRITE_AND_READ =
            """
            const load = (name) => import(`/assets/${document.documentElement.dataset.version}/${name}.js`);
            const modules = Promise.all(["locale", "money", "text"].map(load));
            return modules.then(([{ locale }, { formatMoney, parseMoney, withPremium }, { splitVerbatim }]) =>
              JSON.parse(arguments[0]).map(([{ currency, cents, billed }, decimals, numberStyle, spellings], index) => {
                Object.assign(locale, { numberStyle, isForeign: false });
                const [, text] = splitVerbatim(formatMoney(cents, { currency, decimals }, billed));
                const total = withPremium(cents, { decimals, premiumPermille: index % 1001 });
                return `${text} ${parseMoney(text, { currency, spellings }).cents} ${total}`;
              }));
            """;
    private static final String LOADED_LANGUAGES =
            """
            return performance.getEntriesByType("resource")
              .flatMap(({ name }) => name.match(/\\w+\\.json/) ?? []).join();
            """;

    /** Replaces text nodes with elements, as Chrome's translator does. */
    private static final String TRANSLATE =
            """
            for (const part of document.querySelectorAll("body *:not(option)")) {
              for (const node of [...part.childNodes].filter((one) => part.translate && one.data?.trim())) {
                const font = document.createElement("font");
                font.textContent = node.data.replace(/\\w/g, "x");
                node.replaceWith(font);
              }
            }
            document.title = "translated";
            """;

    /** These are the Arabic-Indic, Persian, Devanagari and full-width zeros. */
    private static final String ZEROS = "٠۰०０";

    @Override
    Device device() {
        return Device.SMALLEST;
    }

    @ParameterizedTest
    @ValueSource(strings = {"de-DE", "tr-TR"})
    void shouldLetAGuestBidAndReadTheBill(String tag) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        evening(tag, softly).checkInAndWin();
        softly.assertThat(page.script(LOADED_LANGUAGES)).isEqualTo(tag.substring(0, 2) + ".json");
        softly.assertAll();
    }

    @ParameterizedTest
    @MethodSource("org.gavel.node.text.language.Languages#codes")
    void shouldFitEveryQuestionAboutMoney(String code) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        TranslatedEvening evening = evening(code, softly);
        evening.checkInAndWin();
        evening.answerQuestions();
        evening.buyTickets();
        softly.assertAll();
    }

    private TranslatedEvening evening(String tag, SoftAssertions softly) throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "languages", tag));
        venue.browser.setLanguages(tag);
        venue.browser.setTheme("light");
        return new TranslatedEvening(this, tag, (state, ignored) -> {
            Files.write(folder.resolve(state + ".png"), venue.browser.screenshot());
            softly.assertThat(Legibility.cutWords(page, "body"))
                    .as("cut words in %s, %s", state, tag)
                    .isEmpty();
            softly.assertThat(Legibility.violations(page))
                    .as("axe-core in %s, %s", state, tag)
                    .isEmpty();
        });
    }

    @Test
    void shouldWriteAndReadAmountsAsJavaDoes() {
        List<RegionalAmount> samples = RegionalAmount.samples();
        String json = new Gson()
                .toJson(samples.stream()
                        .map(one -> List.of(
                                one,
                                Money.decimals(one.currency()),
                                NumberStyle.of(Locale.forLanguageTag(one.tag())),
                                Currencies.spellings(one.currency())))
                        .toList());
        page.follow(venue.east.url());
        List<?> ofPage = (List<?>) page.script(WRITE_AND_READ, json);

        for (int i = 0; i < samples.size(); i++) {
            RegionalAmount sample = samples.get(i);
            long total = sample.cents() + Amount.premiumCents(sample.cents(), i % 1001, sample.currency());
            assertThat(ofPage.get(i)).as("%s", sample).isEqualTo(sample.written() + " " + sample.cents() + " " + total);
        }
    }

    @Test
    void shouldFollowTheEventsFormatAndRefuseWhatHasTwoReadings() throws Exception {
        record Row(String event, String phone, String shown, String refused, String remedy) {}
        arriveAtLot("Noor");
        rivalBids("amountCents", 1_250_00);
        page.tap("Other amount");
        for (Row row : List.of(
                new Row("en-DE", "en-DE", "1.250 €", "12,500", "12500 or 12,50"),
                new Row("en-DE", "en-US", "1.250,00 €", "12.500", "12500 or 12,50"),
                new Row("en-CH", "en-GB", "€ 1’250", "2,500", "2500 or 2.50"),
                new Row("en", "pl-PL", "€1,250.00", "3,500", "3500 or 3.50"))) {
            setLanguage(row.event());
            page.script(
                    "Object.defineProperty(navigator, 'languages', { value: [arguments[0]], configurable: true })",
                    row.phone());
            page.awaitText("Current bid " + row.shown() + " ");
            page.type("textbox", "Your bid*", row.refused() + Keys.ENTER);
            page.awaitText("Type " + row.remedy() + ".");
        }
        assertBids("Mika 125000");
    }

    @Test
    void shouldLeaveATranslationAloneAndProtectAmountsAndNames() throws Exception {
        setLanguage("en");
        int paddle = arriveAtLot("Olga");
        page.tap("Bid €10");
        page.awaitAnnounced("was accepted");
        page.awaitText("Bid €11");

        page.script(TRANSLATE);
        assertThat(page.text()).contains("xxx €11", "xxxxxx " + paddle);
        rivalBids("amountCents", 20_00);

        page.awaitText("Bid €21");
        page.awaitText("Mika bid €20.");
        assertThat(page.text()).doesNotContain("Current bid", "Other amount", "Set a maximum", "Buy now");
        assertThat((String) page.script("return document.title")).doesNotContain("Gavel");
        page.script(TRANSLATE);
        assertThat(page.text()).contains("Mika xxx €20.", "€23.10");

        String code = WebCluster.await(venue.cluster.clerk().shortCode(paddle)).text();
        page.script("location.hash = 'view=bill'");
        page.awaitText(code);
        page.script(TRANSLATE);
        assertThat(page.text()).contains(code, paddle + " Olga", "€20");
    }

    @Test
    void shouldReadTheDigitsOfEveryScriptAndNameTheFullPrice() throws Exception {
        setLanguage("en");
        int paddle = venue.cluster.phone(0).checkIn("Parisa").paddle();
        String code = WebCluster.await(venue.cluster.clerk().shortCode(paddle)).text();
        page.open(links().lot(sale, lot) + "&missing=1");
        page.type("textbox", "Paddle", Page.inDigits('٠', "" + paddle));
        page.type("textbox", "Short code", Page.inDigits('۰', code));
        page.tap("Sign in");
        page.awaitText("Bid €10 €11 with the buyer’s premium");

        page.tap("Set a maximum");
        for (char zero : ZEROS.toCharArray()) {
            page.type("textbox", "Your maximum*", Page.inDigits(zero, "20.05"));
            page.awaitText("If you win, you pay at most €22.06, including the buyer’s premium of 10%.");
        }
        page.tap("Cancel");
        venue.cluster.command(
                sale, SaleWord.lots(List.of(SaleLot.atFixedPrice("D", LotTexts.of("Dinner", ""), 5_00, 20))));
        page.awaitNoText("If you win");
        page.follow(links().lot(sale, "D"));
        page.tap("Buy several");
        for (char zero : ZEROS.toCharArray()) {
            page.type("textbox", "How many*", Page.inDigits(zero, "12"));
            page.find("button", "Buy 12 for €60");
        }
        assertThat(page.text()).doesNotContain("premium");
    }

    @Test
    void shouldShowThePaddleWholeAtTwiceTheTextSize() throws Exception {
        int paddle = arriveAtLot("Lea");
        page.script("document.documentElement.style.fontSize = '200%'");
        assertThat(Legibility.cutWords(page, "#top")).isEmpty();
        page.tap("link", "Paddle *");
        page.find("combobox", "Language").sendKeys("Deutsch");
        page.awaitText("Ihre Bieternummer");
        assertThat(Legibility.cutWords(page, ".paddle-card")).isEmpty();
        page.back();
        page.find("link", "Bieternummer " + paddle);
        assertThat(Legibility.cutWords(page, "#top")).isEmpty();
    }

    @Test
    void shouldUseTheEventsLanguageUntilTheGuestSwitchesAndKeepTheChoiceAtAnotherServer() throws Exception {
        setLanguage("nl-NL");
        venue.browser.setLanguages("pl-PL");
        page.follow(links().lot(sale, lot));
        page.awaitText("Evening");
        // The typed name keeps the page at its address until the guest has checked in.
        page.type("textbox", "Uw naam", "Ola");
        venue.east.die();
        page.find("combobox", "Taal").sendKeys("English");
        page.tap("Check in");

        page.until("the page has moved", () -> page.address().startsWith(venue.west.url()));
        page.find("button", "Bid € 10");
        page.reload();
        page.find("button", "Bid € 10");
    }
}
