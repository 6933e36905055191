package org.gavel.node.web.api;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.function.Function;
import org.gavel.node.web.http.Event;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.SaleView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.wire.Json;

/**
 * Holds the two forms of a round's beat.
 *
 * @param tick has only the sales' times, for a lean stream whose last beat had the same {@code facts}
 * @param facts all that the beat says besides the sales' times and seqs
 */
record Beat(Event whole, Event tick, String facts) {
    static Beat of(WebModel model, List<SaleView> sales, List<String> awaitedIds) {
        EventView event = model.event();
        JsonObject json = Json.object(
                "connected", event.connected(),
                "servers", Json.array(event.servers(), Function.identity()),
                "sales", Json.array(sales, sale -> Responses.saleClock(sale, model.timeMs(sale))));
        Responses.addAwaited(json, awaitedIds);
        Event whole = new Event(
                "beat", null, Responses.addWelcome(json, event.welcome(), true).toString());
        json.getAsJsonArray("sales")
                .forEach(clock -> clock.getAsJsonObject().keySet().removeAll(List.of("seq", "timeMs")));
        JsonObject times = Json.object("timesMs", Json.array(sales, model::timeMs));
        return new Beat(whole, new Event("tick", null, times.toString()), json.toString());
    }
}
