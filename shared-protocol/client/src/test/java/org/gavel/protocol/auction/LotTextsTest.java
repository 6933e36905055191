package org.gavel.protocol.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.auction.SaleLotBuilder.aLot;
import static org.gavel.protocol.client.LotInfoBuilder.aLotInfo;

import com.google.gson.Gson;
import org.gavel.protocol.client.LotInfo;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LotTextsTest {
    private static final Gson GSON = new Gson();
    private static final LotTexts ALL = LotTexts.from(field -> "the " + field.word());
    private static final SaleLot LAMP = aLot("1", "Lamp")
            .description("Brass")
            .start(100)
            .increment(10)
            .reserve(200)
            .seller("Ben")
            .photo("1.jpg")
            .buyNow(900)
            .build();

    @Test
    void shouldKeepEveryTextWhenALotIsStoredRenumberedOrRepriced() throws MalformedException {
        SaleLot lot = SaleLot.takingBids("7", ALL, 0, 0, 0, 0).withNumber("8").pricedAs(LAMP);

        SaleLot stored = SaleLot.fromJson(JsonFields.parse(JsonFields.bytes(lot.toJson()), "the lot"));

        assertThat(stored).isEqualTo(SaleLot.takingBids("8", ALL, 100, 10, 200, 900));
    }

    @ParameterizedTest
    @EnumSource(LotField.class)
    void shouldRejectATextThatIsTooLongOrHasAControlCharacter(LotField field) {
        assertThat(with(field, "x".repeat(field.charsMax())).complaint()).isEmpty();
        assertThat(with(field, "x".repeat(field.charsMax() + 1)).complaint()).isPresent();
        assertThat(with(field, "a\tb").complaint()).isPresent();
        assertThat(with(field, "a\nb").complaint().isEmpty()).isEqualTo(field.isMultiLine());
    }

    @Test
    void shouldStoreTheMembersInTheirReleasedOrder() {
        assertThat(LAMP.toJson().toString())
                .isEqualTo(json("{'lot':'1','title':'Lamp','description':'Brass','startPriceCents':100,"
                        + "'incrementCents':10,'reserveCents':200,'seller':'Ben','photo':'1.jpg','buyNowCents':900}"));
    }

    @Test
    void shouldGiveProgramsFlatJson() {
        SaleLot lot = aLot("1", "Lamp").start(100).seller("Ben").build();
        LotInfo info = aLotInfo(
                        "1",
                        LotTexts.of("Lamp", null).with(LotField.SELLER, "Ben").with(LotField.PHOTO, "1.jpg"))
                .priceCents(100)
                .minimumCents(110)
                .endsAtMs(5)
                .build();

        assertThat(GSON.toJson(lot))
                .startsWith(json("{'number':'1','title':'Lamp','description':'','startPriceCents':100,"
                        + "'incrementCents':0,'reserveCents':0,'seller':'Ben','photo':'',"));
        assertThat(GSON.toJson(info))
                .isEqualTo(json("{'lot':'1','title':'Lamp','state':'open','priceCents':100,'minimumCents':110,'bids':0,"
                        + "'paddle':0,'calls':0,'endsAtMs':5,'seller':'Ben','photo':'1.jpg','soldAtMs':0}"));
        assertThat(GSON.fromJson(GSON.toJson(lot), SaleLot.class)).isEqualTo(lot);
        assertThat(GSON.fromJson(GSON.toJson(info), LotInfo.class)).isEqualTo(info);
    }

    private static SaleLot with(LotField field, String text) {
        return SaleLot.takingBids("1", ALL.with(field, text), 0, 0, 0, 0);
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }
}
