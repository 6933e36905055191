package org.gavel.node.verification.simulation.classroom;

import java.util.List;
import java.util.function.Consumer;
import org.gavel.node.verification.simulation.SimulatedNode;

/** A row of the scoreboard: something that a class does. A closed or unplugged laptop sends no crash hint. */
enum Incident {
    /** No node fails. A starved class has just become slow, and has not measured that yet. */
    NOTHING(0, room -> {}),
    MANAGER_AND_NOMINEE_KILLED(2, room -> {
        room.onNextNomination(SimulatedNode::kill);
        room.manager().kill();
    }),
    /** Three seconds after taking over, the successor is unplugged, and a client asks for the list. */
    SUCCESSOR_UNPLUGGED(2, room -> {
        room.manager().kill();
        room.awaitLeaders();
        room.run(3_000);
        room.forgetLeaderlessTime();
        room.manager().powerOff();
        room.askForList();
    }),
    /** A third of the laptops close, all of them idle, and a second later the manager is killed. */
    THIRD_CLOSED_THEN_MANAGER_KILLED(1, room -> {
        SimulatedNode manager = room.manager();
        room.idleNodes().subList(0, room.size() / 3).forEach(SimulatedNode::powerOff);
        room.run(1_000);
        manager.kill();
    }),
    /** The manager and the two idle nodes with the next highest IDs close their laptops, and a client asks. */
    THREE_HIGHEST_CLOSED(1, room -> {
        room.idleNodesByFallingId().subList(0, 2).forEach(SimulatedNode::powerOff);
        room.manager().powerOff();
        room.askForList();
    }),
    MANAGER_KILLED(1, room -> room.manager().kill()),
    MANAGER_SHUT_DOWN(1, room -> room.manager().terminate()),
    /** No client waits for it, but the auctioneer's reports go unacknowledged. */
    MANAGER_UNPLUGGED(1, room -> room.manager().powerOff()),
    AUCTIONEER_KILLED(1, room -> room.auctioneer().kill()),
    AUCTIONEER_UNPLUGGED(1, room -> room.auctioneer().powerOff()),
    /** The time runs until all nodes share one view and one manager. */
    ALL_START_AT_ONCE(1, Classroom::startNodes),
    /** The time runs from the return of the power. */
    POWER_CUT(2, room -> {
        List<SimulatedNode> all = room.livingNodes();
        room.interrupt(() -> all.forEach(SimulatedNode::powerOff), 5_000);
        all.forEach(room::restartWithinASecond);
    }),
    /** The time runs from the return of the network. */
    WIFI_OUTAGE(0, room -> room.interrupt(() -> room.livingNodes().forEach(node -> node.isolate(10_000)), 10_000)),
    /** One idle laptop loses half of its datagrams in both directions, and after ten seconds the manager is killed. */
    BAD_SIGNAL(1, room -> {
        room.weakenSignal(room.idleNodes().get(0));
        room.run(10_000);
        room.manager().kill();
    }),
    /** The manager's laptop loses half of its datagrams in both directions, for three minutes. */
    HIGHEST_ID_HAS_BAD_SIGNAL(0, room -> {
        room.weakenSignal(room.manager());
        room.run(180_000 - Classroom.OBSERVED_MS);
    }),
    /** It leaves the network twice for ten seconds, and is back for fifteen in between. Each return is an election. */
    HIGHEST_ID_COMES_AND_GOES(4, room -> {
        SimulatedNode highest = room.manager();
        room.leaveNetwork(highest, 10_000);
        room.run(25_000);
        room.leaveNetwork(highest, 10_000);
        room.run(10_000);
    }),
    /** A third of the laptops close, one every three seconds. The second is the manager's, and the others are idle. */
    STUDENTS_LEAVE(1, room -> {
        for (int i = 0; i < room.size() / 3; i++) {
            (i == 1 ? room.manager() : room.idleNodes().get(0)).powerOff();
            room.run(3_000);
        }
    });

    private final int electionsNeeded;
    private final Consumer<Classroom> script;

    Incident(int electionsNeeded, Consumer<Classroom> script) {
        this.electionsNeeded = electionsNeeded;
        this.script = script;
    }

    int electionsNeeded() {
        return electionsNeeded;
    }

    void happenIn(Classroom room) {
        script.accept(room);
    }
}
