package org.gavel.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;
import static org.gavel.protocol.client.SaleInfoBuilder.aSale;

import com.google.gson.Gson;
import java.util.List;
import java.util.Map;
import org.gavel.protocol.auction.SalePhase;
import org.gavel.protocol.auction.SaleWay;
import org.junit.jupiter.api.Test;

/** The records have groups and enums, while their JSON is flat and has words. */
class InfoJsonTest {
    private static final Gson GSON = new Gson();

    @Test
    void shouldWriteAnAuctionFlatAndReadItBack() {
        String json =
                """
                {"auctionId":"lamp-1","group":7,"itemId":"lamp","title":"Lamp","state":"paused","active":"a1",\
                "followers":["b2"],"priceCents":500,"leader":"noa","bids":2,"endsInMs":900,"notice":"no quorum",\
                "copies":{"here":1,"total":3,"missing":["birch"],"mayRunElsewhere":false},"winner":"c3","way":"live",\
                "buyNowCents":800,"leaderId":"c3","reported":true,"currency":"$"}""";

        AuctionInfo auction = GSON.fromJson(json, AuctionInfo.class);

        assertThat(auction.status()).isEqualTo(AuctionStatus.PAUSED);
        assertThat(auction.way()).isEqualTo(SaleWay.LIVE);
        assertThat(auction.nodes().copies().missing()).containsExactly("birch");
        assertThat(auction.bidding()).isEqualTo(new AuctionInfo.Bidding(500, "noa", "c3", 2, 900, 800L, "c3", true));
        assertThat(GSON.toJson(auction)).isEqualTo(json);
    }

    @Test
    void shouldReadAnAuctionWithAnUnknownStateAndMissingFields() {
        AuctionInfo auction = GSON.fromJson("{\"auctionId\":\"lamp-1\",\"state\":\"dozing\"}", AuctionInfo.class);

        assertThat(auction.status()).isEqualTo(AuctionStatus.UNKNOWN);
        assertThat(auction.isSale()).isFalse();
        assertThat(auction.isReported()).isFalse();
        assertThat(auction.nodes().followers()).isEmpty();
    }

    @Test
    void shouldWriteASaleAndItsLotsFlatAndReadThemBack() {
        String json =
                """
                {"saleId":"fair-1","title":"Fair","way":"silent","state":"prepared","seq":4,"timeMs":5,"front":"1",\
                "premiumPermille":0,"currency":"","clerks":["a1"],"you":"a1","lots":[{"lot":"1","title":"Vase",\
                "state":"sold","priceCents":500,"minimumCents":0,"bids":2,"leader":"c3","leaderName":"noa","paddle":7,\
                "calls":1,"endsAtMs":6,"soldAtMs":8,"buyNowCents":900,"maximumCents":700,"valueCents":600}],\
                "bidders":[],"deskClosed":true,"plannedCloseMs":9}""";

        SaleInfo sale = GSON.fromJson(json, SaleInfo.class);

        assertThat(sale.phase()).isEqualTo(SalePhase.PREPARED);
        assertThat(sale.position()).isEqualTo(new SaleInfo.Position(4, 5, "1"));
        assertThat(sale.isClerk()).isTrue();
        assertThat(sale.inFront().highBidder()).isEqualTo(new LotInfo.HighBidder("c3", "noa", 7));
        assertThat(sale.inFront().timing()).isEqualTo(new LotInfo.Timing(1, 6, 8));
        assertThat(GSON.toJson(sale)).isEqualTo(json);
    }

    @Test
    void shouldLeaveTheSecretsOfASaleOut() {
        SaleInfo sale = aSale("fair-1", "Fair")
                .acceptPrices(Map.of("1", 4711L))
                .listed(List.of(aLot("1", "Vase").reserve(4711).build()))
                .build();

        assertThat(GSON.toJson(sale)).doesNotContain("4711", "secrets");
    }
}
