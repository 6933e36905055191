package org.gavel.desktop.testing;

import static org.gavel.protocol.client.ClusterStatusBuilder.aStatus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gavel.protocol.client.Census;
import org.gavel.protocol.client.ClusterStatus;
import org.gavel.protocol.client.Continuation;
import org.gavel.protocol.client.CopyStatus;
import org.gavel.protocol.client.NodeInfo;
import org.gavel.protocol.client.Quorums;
import org.gavel.protocol.client.SurvivingReplica;
import org.gavel.protocol.client.status.Duty;
import org.gavel.protocol.identity.EpochGeneration;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.Computer;
import org.gavel.protocol.web.Departure;
import org.gavel.protocol.web.EventProfile;
import org.gavel.protocol.wire.Json;

/** Answers as the only node of an event that has no ring, until a test lets the event continue. */
public final class FakeContinuation {
    private static final long EPOCH = 3;
    private static final long PAUSED_MS = 60_000;
    private static final NodeInfo NODE =
            new NodeInfo(Statuses.uid(0).toString(), "birch", "127.0.0.1:40000", Duty.IDLE, "", 1, 0, null);

    /** The requests to carry a continuation out. */
    public final List<Continuation.Request> confirmed = new CopyOnWriteArrayList<>();

    private List<Computer> givenUp = List.of();
    private boolean isPaused;

    synchronized void pause(List<Computer> off) {
        givenUp = off;
        isPaused = true;
    }

    /** Lets the event run in a new generation. */
    public synchronized void finish() {
        isPaused = false;
    }

    synchronized Census census() {
        if (isPaused) {
            return new Census(Optional.empty(), List.of(copy(CopyStatus.State.NO_MEMBER, EPOCH, PAUSED_MS)), List.of());
        }
        Quorums writable = new Quorums(true, false, Map.of(), false, false, null, null);
        ClusterStatus status = aStatus(FakeEvent.NAME)
                .viewId("1")
                .inm(NODE.uid())
                .nodes(List.of(NODE))
                .auctions(null)
                .quorums(writable)
                .build();
        return new Census(
                Optional.of(status),
                List.of(copy(CopyStatus.State.CURRENT, EpochGeneration.above(EPOCH, 0), 0)),
                List.of());
    }

    private static CopyStatus copy(CopyStatus.State state, long epoch, long pausedMs) {
        Computer own =
                new Computer(new Uid(1), "Desk 1", Computer.Platform.LINUX, List.of(Statuses.uid(0)), Departure.NONE);
        String profile = Json.object("event", new EventProfile(Map.of(), List.of(own)).toJson())
                .toString();
        return new CopyStatus(NODE, own.id().toString(), state, epoch, pausedMs, PAUSED_MS, profile, List.of());
    }

    synchronized CompletableFuture<Continuation> answer(Continuation.Request request) {
        if (request.confirmed()) {
            confirmed.add(request);
        }
        SurvivingReplica sale = new SurvivingReplica("silent-1", "Silent sale", NODE, EPOCH, 41, Optional.empty(), "€");
        return CompletableFuture.completedFuture(new Continuation(givenUp, List.of(sale), List.of(), 87));
    }
}
