package org.gavel.protocol.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
    @Test
    void shouldCompareUidsUnsigned() {
        assertThat(new Uid(-1)).isGreaterThan(new Uid(1));
        assertThat(new Uid(2)).isGreaterThan(new Uid(1));
    }

    @Test
    void shouldReadDecimalAndHexAndWriteSixteenDigits() {
        assertThat(Uid.parse("255")).isEqualTo(Uid.parse("0xff")).hasToString("00000000000000ff");
    }

    @Test
    void shouldTellNodesApartByFourDigitsAlsoWherePeopleNumberedThem() {
        assertThat(Uid.parse("0xb04f000000000001").shortForm()).isEqualTo("b04f");
        assertThat(Uid.parse("1000").shortForm()).isEqualTo("03e8");
        assertThat(Uid.parse("2000").shortForm()).isEqualTo("07d0");
        assertThat(Uid.NOBODY.shortForm()).isEqualTo("0000");
    }

    @Test
    void shouldWriteAUidAsSixteenLowerCaseHexDigits() {
        long[] values = {0, 1, 0xab, -1, Long.MIN_VALUE, Long.MAX_VALUE, 0x0123_4567_89ab_cdefL, 0xfedc_ba98_7654_3210L};
        for (long value : values) {
            Uid uid = new Uid(value);
            assertThat(uid).hasToString(String.format("%016x", value));
            assertThat(Uid.parseHex(uid.toString())).isEqualTo(uid);
        }
    }

    @Test
    void shouldReadWhatItWritesOfAnAddress() {
        assertThat(Address.parse("192.168.1.7:45454")).hasToString("192.168.1.7:45454");
        assertThat(Address.parse("255.255.255.255:65535").host()).isEqualTo("255.255.255.255");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "localhost:1", "1.2.3:4", "1.2.3.4", "1.2.3.256:4", "1.2.3.4:70000", "1.2.3.4:-1", "a.b.c.d:1", "1.2.3.4.5:6"})
    void shouldRefuseWhatIsNoAddressWithASentence(String text) {
        assertThatThrownBy(() -> Address.parse(text)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("write it like");
    }

    @Test
    void shouldTellOneStartFromAnother() {
        NodeRef first = new NodeRef(new Uid(1), 5, Address.NONE, "amber", ProcessIdentity.UNKNOWN);
        NodeRef again = new NodeRef(new Uid(1), 6, Address.NONE, "amber", ProcessIdentity.UNKNOWN);

        assertThat(first.sameStart(again)).isFalse();
        assertThat(first.peer()).isNotEqualTo(again.peer());
    }

    @Test
    void shouldTakeALaterStartForTheEndOfAnEarlierOneInTheSameDataDirectoryOnly() {
        NodeRef first = start(5, 7);

        assertThat(first.isFollowedBy(start(6, 7))).isTrue();
        assertThat(first.isFollowedBy(start(9, 7))).as("not the next one, but later").isTrue();
        assertThat(first.isFollowedBy(start(4, 7))).isFalse();
        assertThat(first.isFollowedBy(start(6, 8))).as("another directory, perhaps another machine").isFalse();
        assertThat(start(5, 0).isFollowedBy(start(6, 0))).as("without data directories").isFalse();
    }

    private static NodeRef start(long incarnation, long home) {
        return new NodeRef(new Uid(1), incarnation, Address.NONE, "amber", ProcessIdentity.UNKNOWN.at(home));
    }

    @Test
    void shouldOrderViewsOfOneFoundationOnly() {
        assertThat(new ViewId(7, 2, 5).isNewerThan(new ViewId(7, 1, 4))).isTrue();
        assertThat(new ViewId(8, 2, 5).isNewerThan(new ViewId(7, 1, 4))).isFalse();
        assertThat(ViewId.NONE.isNone()).isTrue();
    }

    @Test
    void shouldPutWhatFollowsTheOperatorsWordAboveAllThatElectionsReach() {
        long word = EpochGeneration.above(3, -1);
        ViewId forgotten = new ViewId(7, 2_000, 5_000);

        assertThat(new ViewId(7, word, 4).isNewerThan(forgotten)).isTrue();
        assertThat(forgotten.isNewerThan(new ViewId(7, word, 4))).isFalse();
        assertThat(new ViewId(7, word, 4)).hasToString("3.4");
        assertThat(EpochGeneration.above(word, 5)).isGreaterThan(word);
        assertThat(EpochGeneration.isPlausible(word, 2)).isTrue();
        assertThat(EpochGeneration.isPlausible(EpochGeneration.EPOCH_MAX, word)).as("where the next word would find no number").isFalse();
    }
}
