package org.gavel.node.web.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.gson.JsonObject;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gavel.node.web.http.Body;
import org.gavel.node.web.http.Call;
import org.gavel.node.web.http.HttpRoute;
import org.gavel.node.web.http.Limits;
import org.gavel.node.web.http.Reply;
import org.gavel.node.web.view.EventView;
import org.gavel.node.web.view.WebModel;
import org.gavel.protocol.wire.Json;

/** Lists the routes of the page and of the API, except those of single pictures. */
public final class WebApi {
    private static final String API = "/api/v1";

    private final WebModel model;
    private final String clusterName;
    private final PageFiles page = new PageFiles();
    private final Body openApi = new Body(PageFiles.resource("openapi.json"));
    private final Credentials credentials;
    private final SaleRoutes sales;
    private final ArrivalRoutes arrivals;
    private final GuestRoutes guests;
    private final StreamRoutes events;

    /**
     * Creates the API, and begins to follow the model.
     *
     * @param joinCode the cluster's join code, or an empty string if the cluster is open
     * @param streamThread the single thread that writes to event streams; it must discard tasks once it is shut down
     * @param isPaused says whether the event streams are to stay silent
     * @param onAdmitted receives the address of each request with a valid join code or token
     */
    public WebApi(
            WebModel model,
            String clusterName,
            String joinCode,
            Limits limits,
            ScheduledExecutorService streamThread,
            BooleanSupplier isPaused,
            Consumer<InetAddress> onAdmitted) {
        this.model = model;
        this.clusterName = clusterName;
        Cluster cluster = new Cluster(model, limits.answerMs());
        credentials = new Credentials(model, cluster, joinCode, limits, onAdmitted);
        sales = new SaleRoutes(model, cluster, credentials);
        arrivals = new ArrivalRoutes(model, cluster, credentials, limits);
        guests = new GuestRoutes(model, cluster, credentials, limits);
        Streams streams = new Streams(model, limits, streamThread, isPaused);
        events = new StreamRoutes(cluster, credentials, streams);
        streams.start();
    }

    /** Returns the routes. The supplier lists the IDs of the pictures that this node stores. */
    public List<HttpRoute> routes(Supplier<Set<String>> pictureIds) {
        return List.of(
                new HttpRoute("GET", "/", call -> completedFuture(index(call))),
                new HttpRoute(
                        "GET",
                        "/assets/{version}/{file...}",
                        call -> completedFuture(page.asset(call.param("version"), call.param("file")))),
                new HttpRoute("GET", API + "/openapi.json", call -> completedFuture(Reply.json(200, openApi))),
                new HttpRoute("GET", API + "/event", call -> completedFuture(event())),
                new HttpRoute("GET", API + "/events", events::ofAll),
                new HttpRoute("POST", API + "/events/{streamId}/open-lot", events::openLot),
                new HttpRoute("GET", API + "/me", guests::me),
                new HttpRoute("GET", API + "/me/news", guests::news),
                new HttpRoute("DELETE", API + "/me/token", call -> guests.signOut(call, false)),
                new HttpRoute("DELETE", API + "/me/tokens", call -> guests.signOut(call, true)),
                new HttpRoute("GET", API + "/pictures", call -> completedFuture(pictures(call, pictureIds))),
                new HttpRoute("GET", API + "/me/short-code", arrivals::shortCode),
                new HttpRoute("POST", API + "/sign-ins", arrivals::signIn),
                new HttpRoute("POST", API + "/bidders", arrivals::checkIn),
                new HttpRoute("GET", API + "/sales", sales::list),
                new HttpRoute("GET", API + "/sales/{saleId}", sales::sale),
                new HttpRoute("GET", API + "/sales/{saleId}/events", events::ofSale),
                new HttpRoute("POST", API + "/sales/{saleId}/bidders", arrivals::checkIn),
                new HttpRoute("GET", API + "/sales/{saleId}/lots/{lot}", sales::lot),
                new HttpRoute("GET", API + "/sales/{saleId}/lots/{lot}/bids", sales::bids),
                new HttpRoute("GET", API + "/sales/{saleId}/lots/{lot}/history", sales::history),
                new HttpRoute("POST", API + "/sales/{saleId}/lots/{lot}/bids", guests::bid));
    }

    /** An ID is all that it takes to fetch a picture, so strangers must not see the list. */
    private Reply pictures(Call call, Supplier<Set<String>> ids) {
        credentials.checkJoinCode(call, null);
        return Reply.json(200, Json.object("pictures", Json.array(ids.get(), Function.identity())));
    }

    private Reply index(Call call) {
        return page.index(
                call.header("Accept-Language"), model.event().welcome().locale());
    }

    private Reply event() {
        EventView event = model.event();
        JsonObject json = Json.object(
                "version", page.version(),
                "cluster", clusterName,
                "instance", event.instance(),
                "secured", credentials.isSecured(),
                "connected", event.connected(),
                "servers", Json.array(event.servers(), Function.identity()),
                "earlierServers", Json.array(event.earlierServers(), Function.identity()));
        // Anybody may ask, so a secured cluster keeps its title for the stream.
        return Reply.json(200, Responses.addWelcome(json, event.welcome(), !credentials.isSecured()));
    }
}
