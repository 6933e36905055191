package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.http.EventSink;
import org.gavel.node.web.view.Account;
import org.gavel.node.web.view.GuestView;
import org.gavel.node.web.view.NewsItem;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.wire.Json;

/**
 * Remembers what one event stream has received, and sends it the difference to the present. There is no queue, so a
 * slow reader simply gets larger differences less often. Only the streams' thread uses a reader once it is added.
 */
final class Reader {
    /** Besides one step for each sale, there is one each for the list of sales, the account, the news and the beat. */
    private static final int OTHER_STEPS = 4;

    private final EventSink sink;
    private final InetAddress address;
    private final Owner owner;
    private final String onlySale;
    private final boolean descriptions;
    private final Map<String, SaleView> sentSales = new HashMap<>();
    private final Map<String, Long> resumeAfter;
    private List<String> sentSaleIds;
    private List<String> sentAwaitedIds;
    /** Is null unless the stream is lean. */
    private Gathering gathering;

    private String leanId;
    private String sentBeatFacts;
    private Account account;
    private Account sentAccount;
    private List<NewsItem> news = List.of();
    private List<NewsItem> sentNews = List.of();
    private boolean beatDue = true;
    /** Says where {@link #catchUp} resumes after a wait, so that one busy sale cannot crowd out the rest. */
    private int step;

    /** Is the guest whose token opened a stream. */
    record Owner(GuestView guest, BooleanSupplier isSignedIn) {}

    /**
     * Creates a reader.
     *
     * @param owner the owner of the stream's token, or null
     * @param onlySale the ID of the one sale to follow, or null for all
     * @param resumeAfter the seq up to which the client knows each sale
     * @param descriptions whether the lots' texts include their descriptions
     */
    Reader(
            EventSink sink,
            InetAddress address,
            Owner owner,
            String onlySale,
            Map<String, Long> resumeAfter,
            boolean descriptions) {
        this.sink = sink;
        this.address = address;
        this.owner = owner;
        this.onlySale = onlySale;
        this.descriptions = descriptions;
        this.resumeAfter = new HashMap<>(resumeAfter);
    }

    /** Makes the stream lean, under the ID that its client has chosen. This must precede the first round. */
    void makeLean(String id) {
        leanId = id;
        gathering = new Gathering();
    }

    /** Returns null unless the stream is lean. */
    String leanId() {
        return leanId;
    }

    /** Sets the lot that the guest of a lean stream has open, or null. Any thread may call this. */
    void open(Account.LotId lot) {
        gathering.open(lot);
    }

    EventSink sink() {
        return sink;
    }

    InetAddress address() {
        return address;
    }

    /** Reads the owner's account if it may have changed, and ends the stream of a token that has been revoked. */
    void readAccount(WebModel model, Set<Integer> changedPaddles) {
        if (owner == null
                || account != null && !changedPaddles.contains(owner.guest().paddle())) {
            return;
        }
        if (owner.isSignedIn().getAsBoolean()) {
            account = model.account(owner.guest());
            news = model.news(owner.guest());
        } else {
            sink.close();
        }
    }

    /** Sends what is new, for as long as the client takes it without a wait. */
    void catchUp(Round round) {
        beatDue |= round.isBeatDue();
        if (onlySale != null && !round.saleIds().contains(onlySale)) {
            sink.close();
            return;
        }
        if (gathering != null && gathering.begin(round, account == null ? List.of() : account.lots())) {
            // The prices go first. Beside an old price, a new lot in the account would look as if the guest were
            // outbid.
            step = 0;
        }
        int steps = round.sales().size() + OTHER_STEPS;
        for (int taken = 0; taken < steps; taken++) {
            step %= steps;
            if (!sink.isReady() || !takeStep(round)) {
                return;
            }
            step++;
        }
        step = 0;
    }

    /** Returns false if the step is put off to the next round. */
    private boolean takeStep(Round round) {
        List<SaleView> sales = round.sales();
        if (step == 0) {
            sendSaleIds(round);
        } else if (step <= sales.size()) {
            return sendSale(round, sales.get(step - 1));
        } else if (step == sales.size() + 1) {
            sendAccount();
        } else if (step == sales.size() + 2) {
            sendNews();
        } else if (beatDue) {
            beatDue = false;
            Beat beat = round.beat();
            sink.send(gathering != null && beat.facts().equals(sentBeatFacts) ? beat.tick() : beat.whole());
            sentBeatFacts = beat.facts();
        }
        return true;
    }

    private void sendSaleIds(Round round) {
        boolean isKnown =
                round.saleIds().equals(sentSaleIds) && round.awaitedIds().equals(sentAwaitedIds);
        if (onlySale == null && !isKnown) {
            sentAwaitedIds = round.awaitedIds();
            sentSaleIds = round.saleIds();
            sentSales.keySet().retainAll(sentSaleIds);
            resumeAfter.keySet().retainAll(sentSaleIds);
            sink.send(round.saleIdsEvent());
        }
    }

    private boolean sendSale(Round round, SaleView sale) {
        SaleView sent = sentSales.get(sale.saleId());
        if (onlySale != null && !onlySale.equals(sale.saleId())) {
            return true;
        }
        if (sent == sale) {
            noteSent(sale);
            return true;
        }
        PriceChanges prices = gathering == null || sent == null ? null : round.prices(sale, sent);
        if (prices != null && prices.hasOnlyPrices()) {
            if (gathering.isDue(sale) || !prices.canWait()) {
                return sendUnlessPutOff(sale, round.allPrices(prices));
            }
            holdBack(round, sale);
            return true;
        }
        Event event = sent == null
                ? round.resumed(sale, resumeAfter.get(sale.saleId()), descriptions)
                : round.changes(sale, sent, descriptions);
        return sendUnlessPutOff(sale, event);
    }

    private boolean sendUnlessPutOff(SaleView sale, Event event) {
        if (event != null) {
            noteSent(sale);
            sink.send(event);
        }
        return event != null;
    }

    private void holdBack(Round round, SaleView sale) {
        round.noteHeldBack();
        Event early = gathering.takeEarly(round, sale);
        if (early != null) {
            sink.send(early);
        }
    }

    private void noteSent(SaleView sale) {
        sentSales.put(sale.saleId(), sale);
        if (gathering != null) {
            gathering.onUpToDate(sale);
        }
    }

    /** A stream begins without news, and then says which items were added and which are gone. */
    private void sendNews() {
        if (news.equals(sentNews)) {
            return;
        }
        Set<NewsItem> sent = Set.copyOf(sentNews);
        Set<String> ids = news.stream().map(NewsItem::id).collect(Collectors.toSet());
        List<NewsItem> added =
                news.stream().filter(item -> !sent.contains(item)).toList();
        List<String> gone = sentNews.stream()
                .map(NewsItem::id)
                .filter(id -> !ids.contains(id))
                .toList();
        sentNews = news;
        JsonObject json = Json.object(
                "items", added.isEmpty() ? null : Responses.news(added),
                "gone", gone.isEmpty() ? null : Json.array(gone, Function.identity()));
        sink.send(Event.dense("news", null, json.toString()));
    }

    private void sendAccount() {
        if (Objects.equals(account, sentAccount)) {
            return;
        }
        JsonObject json = Responses.account(account);
        Event event = gathering == null || sentAccount == null
                ? new Event("me", null, json.toString())
                : Event.dense(
                        "me-changes",
                        null,
                        Responses.changedFields(Responses.account(sentAccount), json)
                                .toString());
        sentAccount = account;
        sink.send(event);
    }
}
