package org.gavel.desktop.screens.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gavel.desktop.model.event.BiddingState;
import org.gavel.desktop.model.event.ComparisonState;
import org.gavel.desktop.model.event.EventStatus;
import org.gavel.desktop.model.event.SaleSummary;
import org.gavel.desktop.testing.FakeEvent;
import org.gavel.desktop.testing.SampleSale;
import org.gavel.node.client.event.Protection;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.EventChange;
import org.gavel.protocol.web.EventField;
import org.junit.jupiter.api.Test;

class ReadyStepTest {
    private final FakeEvent event = new FakeEvent();

    private List<SaleSummary> sales(boolean paused) {
        return SaleSummary.of(event.market(), event.sales(), paused ? BiddingState.PAUSED : BiddingState.OPEN);
    }

    private List<ReadyStep> steps(List<SaleSummary> sales) {
        EventStatus status = new EventStatus(
                event.remember(true, "lan"),
                FakeEvent.TITLE,
                event.directory().event(),
                Optional.of(event.health(event.house(), new Uid(1)).join()),
                List.of(),
                Set.of(),
                ComparisonState.UNKNOWN);
        return ReadyStep.of(status, sales, event.directory());
    }

    private List<Boolean> done() {
        return steps(sales(false)).stream().map(ReadyStep::done).toList();
    }

    @Test
    void shouldTickEachStepWhenItHasHappened() {
        event.report(Protection.of(Protection.Kind.ONLY_HERE));
        assertThat(done()).containsOnly(false);
        SampleSale sale = SampleSale.waiting("silent", 3, SampleSale.ME).state("prepared");
        event.put("silent-1", "Silent sale", sale);
        assertThat(done()).containsExactly(true, false, false, false, false);
        event.report(FakeEvent.PROTECTED);
        event.change(new EventChange.SetField(EventField.PHONE_URL, FakeEvent.URL));
        assertThat(done()).containsExactly(true, true, true, false, false);
        event.change(new EventChange.SetField(EventField.PRINTED_URL, FakeEvent.URL));
        event.put("silent-1", "Silent sale", sale.state("running"));
        assertThat(done()).containsOnly(true);
    }

    @Test
    void shouldNotCountAPhoneOrCardsFromAnotherNetwork() {
        event.change(new EventChange.SetField(EventField.PHONE_URL, "http://10.0.0.5:8080"));
        event.change(new EventChange.SetField(EventField.PRINTED_URL, "http://10.0.0.5:8080"));
        assertThat(done().subList(2, 4)).containsOnly(false);
    }

    @Test
    void shouldOfferTheSecondSaleAfterTheFirstHasStarted() {
        event.put("silent-1", "Silent sale", SampleSale.waiting("silent", 3, SampleSale.ME));
        event.put(
                "live-2",
                "Live sale",
                SampleSale.waiting("live", 2, SampleSale.ME).state("prepared"));
        assertThat(steps(sales(false)))
                .last()
                .isEqualTo(new ReadyStep(ReadyStep.Kind.BIDDING, true, "1 sale still to start", "Start bidding…"));
        assertThat(BiddingState.of(sales(false))).isEqualTo(BiddingState.OPEN);
        assertThat(BiddingState.of(sales(true))).isEqualTo(BiddingState.PAUSED);
    }

    @Test
    void shouldNotCountLotsWhileASaleCannotBeRead() {
        event.put("silent-1", "Silent sale", SampleSale.waiting("silent", 3, SampleSale.ME));
        Map<String, SaleInfo> readable = event.sales();
        event.put("live-2", "Live sale", SampleSale.waiting("live", 2, SampleSale.ME));
        assertThat(steps(sales(false)).get(0).detail()).isEqualTo("5 lots, no photos yet");
        assertThat(steps(SaleSummary.of(event.market(), readable, BiddingState.PAUSED))
                        .get(0)
                        .detail())
                .isEqualTo("2 sales");
    }
}
