package org.gavel.node.lists.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.ClerkCommands;
import org.gavel.node.client.ConfinedClient;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.auction.SaleLot;
import org.gavel.protocol.auction.SaleTerms;
import org.gavel.protocol.auction.SaleWay;
import org.gavel.protocol.auction.Steps;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.client.SaleRequest;
import org.gavel.protocol.money.AmountNotation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lets two clerks edit one simulated sale. */
class LotEditTest {
    private static final String SALE = "eve-1";
    private static final long PATIENCE_MS = 60_000;

    private final World world = new World(1).startNodes(5);
    private AuctionHouse clara;
    private AuctionHouse ben;
    private SaleLot quilt;

    @BeforeEach
    void addTheFirstLot() {
        world.runUntil(world::isSettled, PATIENCE_MS);
        clara = house("clara");
        ben = house("ben");
        await(clara.startSale(
                SaleRequest.of("eve", "Evening", new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "€", Steps.USUAL))));
        quilt = save(
                clara,
                edit(
                        null,
                        Map.of(
                                LotPart.TITLE,
                                " Quilt ",
                                LotPart.START_PRICE,
                                "€12,50",
                                LotPart.INCREMENT,
                                "+5",
                                LotPart.RESERVE,
                                "1 250",
                                LotPart.BUY_NOW,
                                "n/a")));
    }

    private AuctionHouse house(String name) {
        return new ConfinedClient(Runnable::run, world.newClient(name).client(), "this client is closed");
    }

    private <T> T await(CompletableFuture<T> answer) {
        assertThat(world.runUntil(answer::isDone, PATIENCE_MS)).isTrue();
        return answer.join();
    }

    private SaleInfo read(AuctionHouse house) {
        world.run(1_000);
        return await(ClerkCommands.read(house, SALE));
    }

    private static LotEdit edit(SaleLot seen, Map<LotPart, String> typed) {
        return new LotEdit("1", seen, typed, "€", AmountNotation.TERMINAL);
    }

    private SaleLot save(AuctionHouse house, LotEdit edit) {
        return await(edit.send(house, read(house)));
    }

    @Test
    void shouldReadAmountsAsTypedAndShowThemOnlyToClerks() {
        assertThat(await(ben.sale(SALE)).secrets().listed()).isEmpty();
        assertThat(read(ben).secrets().listed())
                .containsExactly(aLot("1", "Quilt")
                        .start(12_50)
                        .increment(5_00)
                        .reserve(1_250_00)
                        .build());
    }

    @Test
    void shouldKeepBothChangesOfDifferentParts() {
        save(clara, edit(quilt, Map.of(LotPart.RESERVE, "")));
        save(ben, edit(quilt, Map.of(LotPart.TITLE, "Blue quilt", LotPart.RESERVE, "1250")));

        assertThat(read(clara).secrets().listed())
                .containsExactly(
                        aLot("1", "Blue quilt").start(12_50).increment(5_00).build());
    }

    @Test
    void shouldNameTheChangeThatAnEditWouldUndo() {
        LotEdit late = edit(quilt, Map.of(LotPart.RESERVE, "30"));
        save(clara, edit(quilt, Map.of(LotPart.RESERVE, "20")));

        assertThatThrownBy(() -> save(ben, late))
                .hasMessageEndingWith("somebody else has changed the reserve to '20.00'");
        assertThat(edit(null, Map.of(LotPart.TITLE, "Vase")).conflict(read(ben)))
                .contains("lot 1 is already 'Quilt'; use another number, such as 2");

        await(LotRemoval.of(read(clara), "1").send(clara));
        assertThat(late.conflict(read(ben))).contains("somebody else has removed lot 1");
    }

    @Test
    void shouldAcceptOnlyOneOfTwoEditsThatCross() {
        SaleInfo claraSees = read(clara);
        SaleInfo benSees = read(ben);

        await(edit(quilt, Map.of(LotPart.SELLER, "Anna")).send(clara, claraSees));

        assertThatThrownBy(() -> await(edit(quilt, Map.of(LotPart.VALUE, "90")).send(ben, benSees)))
                .hasMessageContaining("just changed lot 1");
        assertThat(read(ben).listed("1").seller()).isEqualTo("Anna");
    }

    @Test
    void shouldAddALotOnceIfItIsSavedAgainAfterATimeout() {
        LotEdit tickets = new LotEdit(
                "2",
                null,
                Map.of(LotPart.TITLE, "Ticket", LotPart.FIXED_PRICE, "€5 each", LotPart.QUANTITY, "40"),
                "€",
                AmountNotation.TERMINAL);

        assertThat(save(ben, tickets)).isEqualTo(save(ben, tickets));
        assertThat(read(clara).secrets().listed()).extracting(SaleLot::quantity).containsExactly(0, 40);
    }
}
