package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;

import java.util.List;
import org.gavel.protocol.auction.state.AuctionState;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who counts as a lot's seller, now and in the logs of version 0.6. */
class OwnLotTest {
    private static final Uid CLERK = new Uid(0xc1);

    private long sequence;

    private Outcome send(AuctionState state, SaleWord command) {
        return state.apply(0, new CommandId(CLERK, 1, ++sequence), command.toBytes());
    }

    private AuctionState sale(RuleSet rules, String seller) {
        Item item = Item.ofSale("fair", "Fair", new SaleTerms(SaleWay.LIVE, 0, 0, 0, 0, "", Steps.USUAL));
        AuctionTerms terms = new AuctionTerms("fair-1", item, CLERK, "Clara", 86_400_000, 0);
        AuctionState state = new AuctionState();
        state.apply(
                0,
                CommandId.NONE,
                JsonFields.bytes(Json.add(terms.toJson(), "type", "open", RuleSet.FIELD, rules.number())));
        SaleLot lot =
                aLot("1", "Port").start(10_00).increment(1_00).seller(seller).build();
        send(
                state,
                SaleWord.lots(List.of(new SaleLot(
                        "1",
                        lot.texts().with(LotField.CATEGORY, "Wine").with(LotField.DESCRIPTION, "Tawny"),
                        lot.pricing(),
                        0))));
        send(state, SaleWord.begin());
        return state;
    }

    private Outcome bid(AuctionState state, String name) {
        send(state, SaleWord.paddle(7, name));
        return send(state, SaleWord.bid("1", 10_00, 7));
    }

    @ParameterizedTest
    @CsvSource({
        "Pat O'Example,Pat O’Example",
        "GROSS,Groß",
        "Meier–Roth,Meier-Roth",
        "#7,Ida",
        "007,Ida",
        "٧,Ida",
        "Paddle 7,Ida"
    })
    void shouldRefuseTheSellerInEverySpellingButKeepAStoredBid(String seller, String name) {
        AuctionState stored = sale(RuleSet.FORMAT_11, seller);
        assertThat(bid(stored, name).accepted()).isTrue();
        stored.apply(0, CommandId.NONE, stored.goOnCommand());
        send(stored, SaleWord.bid("1", 20_00, 8));
        send(stored, SaleWord.removeBids(8, ""));
        assertThat(stored.lot("1").orElseThrow().standing().leaderName()).isEqualTo(name);

        assertThat(bid(sale(RuleSet.CURRENT, seller), name).why().code()).isEqualTo("own-lot");
    }

    @ParameterizedTest
    @CsvSource({"José,Jose", "17,Ida", "Class 7,Ida"})
    void shouldAcceptSomebodyElse(String seller, String name) {
        assertThat(bid(sale(RuleSet.CURRENT, seller), name).accepted()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"7", "Ida"})
    void shouldAdviseWhatHelpsIfTheSellerIsSomebodyElse(String seller) {
        AuctionState state = sale(RuleSet.CURRENT, seller);
        assertThat(bid(state, "Ida").why().sentence()).contains("change the lot's seller");

        SaleLot seen = state.lot("1").orElseThrow().lot();
        send(
                state,
                SaleWord.edit(
                        new SaleLot("1", seen.texts().with(LotField.SELLER, "Ida Roth"), seen.pricing(), 0), seen));
        assertThat(bid(state, "Ida").accepted()).isTrue();
    }

    @Test
    void shouldKeepDescriptionsOnlyInNewRecords() {
        assertThat(sale(RuleSet.FORMAT_21, "").snapshot().asRecord().toJson()).doesNotContain("Tawny");
        assertThat(sale(RuleSet.CURRENT, "").snapshot().asRecord().toJson()).contains("Tawny");
    }

    @Test
    void shouldKeepCategoriesOnlyInNewRecords() {
        assertThat(sale(RuleSet.FORMAT_11, "").snapshot().asRecord().toJson()).doesNotContain("Wine");
        assertThat(sale(RuleSet.CURRENT, "").snapshot().asRecord().toJson()).contains("Wine");
    }
}
