package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.gavel.node.text.language.RegionalAmount;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.text.Money;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the page in other languages on the narrowest phone. It leaves screenshots in {@code target/languages}. */
class LanguagesInBrowserTest extends SharedSale {
    private static final String WRITE_AND_READ =
            """
            const load = (name) => import(`/assets/${document.documentElement.dataset.version}/${name}.js`);
            return Promise.all([load("locale"), load("money")]).then(([{ locale }, { formatMoney, parseMoney }]) =>
              JSON.parse(arguments[0]).map(([{ tag, currency, cents, billed }, decimals, ofJava]) => {
                locale.amounts = tag;
                const own = formatMoney(cents, { currency, decimals }, billed);
                const read = [own, ofJava].map((text) => parseMoney(text, currency));
                return read.every((one) => one.cents === cents && one.ambiguous === false) ? own : "misread " + own;
              }));
            """;
    private static final String LOADED_LANGUAGES =
            """
            return performance.getEntriesByType("resource")
              .flatMap(({ name }) => name.match(/\\w+\\.json/) ?? []).join();
            """;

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

    @Tag("release")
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
                        .map(one -> List.of(one, Money.decimals(one.currency()), one.written()))
                        .toList());
        page.follow(venue.east.url());
        List<?> ofPage = (List<?>) page.script(WRITE_AND_READ, json);

        Map<String, String> differences = new TreeMap<>();
        for (int i = 0; i < samples.size(); i++) {
            RegionalAmount sample = samples.get(i);
            String text = (String) ofPage.get(i);
            assertThat(sample.read(text)).as("%s", sample).isEqualTo(sample.cents());
            if (!comparable(sample, text).equals(comparable(sample, sample.written()))) {
                differences.put(sample.tag(), text + " and " + sample.written());
            }
        }
        assertThat(differences).isEmpty();
    }

    /** Versions of the locale data differ in the space or apostrophe that marks Swiss thousands. */
    private static String comparable(RegionalAmount sample, String text) {
        return Page.oneLine(sample.tag().endsWith("-CH") ? text.replaceAll("['’]", " ") : text);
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

    @Tag("release")
    @Test
    void shouldUseTheEventsLanguageUntilTheGuestSwitchesAndKeepTheChoiceAtAnotherServer() throws Exception {
        WebCluster.await(venue.cluster.clerk().changeEvent(new EventChange.SetField(EventField.LANGUAGE, "nl-NL")));
        venue.browser.setLanguages("pl-PL");
        page.follow(links().lot(sale, lot));
        page.awaitText("Evening");
        // The typed name keeps the page at its address until the guest has checked in.
        page.type("textbox", "Uw naam", "Ola");
        venue.east.die();
        page.find("combobox", "Taal").sendKeys("English");
        page.tap("Check in");

        page.until("the page has moved", () -> page.address().startsWith(venue.west.url()));
        page.find("button", "Bid 10 €");
        page.reload();
        page.find("button", "Bid 10 €");
    }
}
