package org.gavel.node.lists.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.LotField;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.money.Money;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Updates a simulated sale from lists that have only some of the columns. */
class PartialListTest {
    private static final String SALE = "eve-1";
    private static final long PATIENCE_MS = 60_000;

    @TempDir
    private Path folder;

    private final World world = new World(1).startNodes(5);
    private AuctionHouse clerk;
    private List<SaleLot> before;

    @BeforeEach
    void listTheLots() throws Exception {
        world.runUntil(world::isSettled, PATIENCE_MS);
        clerk = house("clara");
        await(clerk.startSale(
                SaleRequest.of("eve", "Evening", new SaleTerms(SaleWay.SILENT, 60_000, 0, 0, 0, "€", Steps.USUAL))));
        before = update(
                """
                lot;title;description;start price;step;reserve;buy now;fixed price;quantity;value;seller;category;photo
                1;Quilt;Red;50;5;500;900;;;700;Ann;Home;red.jpg
                2;Quilt;Blue;60;6;600;950;;;800;Ben;Home;blue.jpg
                3;Raffle;;;;;;5;100;;Club;;
                """);
    }

    private AuctionHouse house(String name) {
        return new ConfinedClient(Runnable::run, world.newClient(name).client(), "this client is closed");
    }

    private <T> T await(CompletableFuture<T> answer) {
        assertThat(world.runUntil(answer::isDone, PATIENCE_MS)).isTrue();
        return answer.join();
    }

    private MergePlan plan(AuctionHouse house, String csv) throws Exception {
        Path file = Files.writeString(folder.resolve("list.csv"), csv);
        SaleInfo sale = await(house.sale(SALE));
        return MergePlan.of(sale, LotsFile.read(file, LotsFile.Hints.NONE), Money::format);
    }

    private List<SaleLot> update(String csv) throws Exception {
        await(ClerkCommands.require(clerk, SALE, plan(clerk, csv).command()));
        return await(clerk.sale(SALE)).secrets().listed();
    }

    @Test
    void shouldKeepEverythingThatHasNoColumn() throws Exception {
        SaleLot quilt = before.get(0);

        assertThat(update("lot;title\n1;Patchwork quilt\n2;Quilt\n3;Raffle"))
                .containsExactly(
                        new SaleLot(
                                "1",
                                quilt.texts().with(LotField.TITLE, "Patchwork quilt"),
                                quilt.pricing(),
                                quilt.valueCents()),
                        before.get(1),
                        before.get(2));
    }

    @Test
    void shouldRemoveOnlyWhatAnEmptyCellRemoves() throws Exception {
        List<SaleLot> after = update("lot;title;reserve;value\n1;Quilt;;priceless\n2;Quilt;650;\n3;Raffle;;4");

        assertThat(after).extracting(SaleLot::reserveCents).containsExactly(0L, 65_000L, 0L);
        assertThat(after).extracting(SaleLot::valueCents).containsExactly(70_000L, 0L, 400L);
        assertThat(after).extracting(SaleLot::openingCents).containsExactly(5_000L, 6_000L, 500L);
    }

    @Test
    void shouldChangeAFixedPriceAndAQuantitySeparately() throws Exception {
        assertThat(update("lot;title;fixed price\n3;Raffle;6").get(2).quantity())
                .isEqualTo(100);
        assertThat(update("lot;title;quantity\n3;Raffle;80").get(2))
                .extracting(SaleLot::fixedPriceCents, SaleLot::quantity)
                .containsExactly(600L, 80);
        assertThat(update("lot;title;quantity\n3;Raffle;").get(2).quantity()).isZero();
    }

    @Test
    void shouldMatchEqualTitlesByTheColumnsThatTheListHas() throws Exception {
        assertThat(update("title;description\nQuilt;Blue\nQuilt;Red")).isEqualTo(before);
    }

    @Test
    void shouldRefuseAReserveAboveTheBuyNowPriceThatStays() {
        assertThatThrownBy(() -> plan(clerk, "lot;title;reserve\n1;Quilt;1000"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("row 2", "buy-now");
    }

    @Test
    void shouldPreviewNoRemovalToSomebodyWhoIsNoClerk() throws Exception {
        assertThat(plan(house("ben"), "lot;title\n1;Quilt\n3;Raffle").changed()).isZero();
    }

    @Test
    void shouldTurnAFixedPriceIntoAnAuctionOnlyForAnEmptyCell() throws Exception {
        assertThatThrownBy(() -> plan(clerk, "lot;title;start price\n3;Raffle;12"))
                .hasMessageContaining("'Fixed price'");

        assertThat(update("lot;title;start price;fixed price\n3;Raffle;12;")
                        .get(2)
                        .hasFixedPrice())
                .isFalse();
    }
}
