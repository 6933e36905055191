package org.gavel.node.web.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.web.WebCluster.await;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.web.WebCluster;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.SaleWord;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.notation.Categories;
import org.gavel.protocol.text.Names;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the spellings of names and categories, and sellers who are listed by paddle, on a phone. */
@Tag("release")
class NamesInBrowserTest {
    private static final Path EXAMPLES =
            Path.of("../../shared-protocol/auction/src/test/resources/org/gavel/protocol/notation/names.json");

    private static SaleLot lot(String number, String title, String seller, String category) {
        SaleLot lot =
                aLot(number, title).start(10_00).increment(1_00).seller(seller).build();
        return new SaleLot(number, lot.texts().with(LotField.CATEGORY, category), lot.pricing(), 0);
    }

    @Test
    void shouldCompareAsJavaDoesAndNameTheSeller() throws Exception {
        try (Venue venue = new Venue(null, Device.USUAL)) {
            Page page = venue.page;
            WebCluster cluster = venue.cluster;
            SaleTerms terms = new SaleTerms(SaleWay.SILENT, 3_600_000, 0, 0, 0, "€", Steps.USUAL);
            String sale = await(cluster.clerk().startSale(SaleRequest.of("eve", "Evening", terms)))
                    .auctionId();
            cluster.command(
                    sale,
                    SaleWord.lots(List.of(
                            lot("1", "Ayran", "Pat O'Example", "İçecek"),
                            lot("2", "Salep", "77", "içecek"),
                            lot("3", "Kilim", "", "n/a"))));
            cluster.command(sale, SaleWord.begin());
            venue.reset();
            page.open(venue.east.url());
            page.checkIn("Anna");
            page.awaitText("Kilim");
            assertSameKeys(page);

            assertThat(
                            page.script(
                                    "const list = document.getElementById('category'); list.selectedIndex = 1; list.onchange(); return list.length"))
                    .isEqualTo(2L);
            page.awaitNoText("Kilim");
            page.awaitText("Ayran");
            page.tap("link", "Salep*");
            page.find("heading", "Salep");
            assertThat(page.text()).doesNotContain("77");
            await(cluster.clerk()
                    .record(await(cluster.clerk().ledger()).changes().name(77, "Ida Berg"), ""));
            page.awaitText("Ida Berg");

            assertThat(cluster.phone(0)
                            .checkIn("Pat O’Example")
                            .bid(sale, "1", "amountCents", 10_00)
                            .text())
                    .contains("own-lot");
            venue.assertCleanConsole();
        }
    }

    private static void assertSameKeys(Page page) throws IOException {
        List<?> rows = (List<?>) page.script(
                """
                const texts = Object.values(JSON.parse(arguments[0])).flat(2);
                return import(new URL("names.js", document.querySelector("script[type=module]").src))
                    .then((names) => texts.map((text) => [text, names.nameKey(text), names.categoryKey(text)]));
                """,
                Files.readString(EXAMPLES));
        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            String text = (String) ((List<?>) row).get(0);
            assertThat(row).isEqualTo(List.of(text, Names.key(text), Names.key(Categories.orEmpty(text))));
        });
    }
}
