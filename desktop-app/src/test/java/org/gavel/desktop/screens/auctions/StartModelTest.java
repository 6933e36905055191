package org.gavel.desktop.screens.auctions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import org.gavel.desktop.testing.ManualClock;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.ItemInfo;
import org.gavel.protocol.client.StartRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartModelTest {
    private final StartModel form = new StartModel(new ManualClock());

    StartModelTest() {
        form.item(new ItemInfo("lamp", "Banker's lamp", null, 4_000, 500, null, null, "€", false));
    }

    @Test
    void shouldAskForAnItem() {
        form.item(null);
        assertThat(form.itemComplaint()).isEqualTo("Choose an item");
        assertThat(form.isComplete()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'', Enter a duration", "soon, not a duration", "0s, too short", "99999h, longer than 30 days", "5, can mean 5s or 5m"})
    void shouldNameWhatIsWrongWithADuration(String text, String words) {
        form.duration(text);
        assertThat(form.durationComplaint()).contains(words);
        assertThat(form.isComplete()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"abc, not a number", "-1, negative", "1.234, can mean"})
    void shouldNameWhatIsWrongWithAPrice(String text, String words) {
        form.startPrice(text);
        assertThat(form.startPriceComplaint()).contains(words);
        form.startPrice("");
        form.reserve(text);
        assertThat(form.reserveComplaint()).contains(words);
        assertThat(form.isComplete()).isFalse();
    }

    @Test
    void shouldSayWhatItUnderstood() {
        form.duration("90s");
        assertThat(form.durationUnderstood()).isEqualTo("1:30, ends at 20:31");
        form.duration("10h");
        assertThat(form.durationUnderstood()).isEqualTo("10:00:00, ends at Tue 22 Dec, 06:30");
        form.duration("until 21:00");
        assertThat(form.durationUnderstood()).isEqualTo("30:00, ends at 21:00");
        form.duration("2 min");
        assertThat(form.durationUnderstood()).isEqualTo("2:00, ends at 20:32");
        assertThat(form.startPriceUnderstood()).isEqualTo("€40 (from the catalogue)");
        form.startPrice("50,5 €");
        assertThat(form.startPriceUnderstood()).isEqualTo("€50.50");
        assertThat(form.reserveUnderstood()).isEqualTo("None");
        form.reserve("60");
        assertThat(form.reserveUnderstood()).isEqualTo("Not sold below €60");
    }

    /** Bidders may look on. */
    @Test
    void shouldNotShowTheReserveOfTheCatalogue() {
        form.item(new ItemInfo("vase", "Vase", null, 9_000, 1_000, 12_345L, null, null, true));
        assertThat(form.reserveUnderstood()).isEqualTo("From the catalogue");
    }

    @Test
    void shouldRefuseAReserveBelowTheStartPrice() {
        form.reserve("39.99");
        assertThat(form.reserveComplaint()).contains("at least the start price of €40");
        form.startPrice("20");
        assertThat(form.reserveComplaint()).isEmpty();
    }

    @Test
    void shouldAskForWhatWasTypedAndLeaveTheRestToTheCatalogue() {
        form.duration("2m");
        form.reserve("80");
        assertThat(form.request()).isEqualTo(new StartRequest("lamp", 120_000, null, null, 8_000L, true, null));
        form.mine(true);
        form.startPrice("50.5");
        assertThat(form.request()).isEqualTo(new StartRequest("lamp", 120_000, null, 5_050L, 8_000L, false, null));
    }

    @Test
    void shouldAskForIdleNodesOnlyOutsideAnEvent() {
        ClusterStatus noneIdle = aStatus("fair").viewId("1").build();
        assertThat(StartModel.lackOfNodes(noneIdle, false)).endsWith("Add nodes, unless some are still starting.");
        assertThat(StartModel.lackOfNodes(noneIdle, true)).isEmpty();
    }
}
