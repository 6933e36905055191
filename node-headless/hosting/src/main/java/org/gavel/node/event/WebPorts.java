package org.gavel.node.event;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gavel.protocol.host.udp.BindAddress;
import org.gavel.protocol.identity.RestoredName;

/** Chooses the TCP port of an event's page for phones. Printed cards name it, so an event keeps its first one. */
final class WebPorts {
    static final int FIRST = 8080;
    static final int LAST = 8089;

    private WebPorts() {}

    /**
     * Returns a port that is free on that network, or 0 to let the system choose. The event's own port comes first, and
     * then that of its original or of a restored backup. The ports of other events come last, even if those are
     * stopped, and the event that was used longest ago gives way first.
     *
     * @param saved this computer's events, the one that was used last first
     */
    static int choose(String event, List<SavedEvent> saved, String bind) {
        return choose(event, saved, port -> isFree(port, bind));
    }

    static int choose(String event, List<SavedEvent> saved, IntPredicate isFree) {
        List<Integer> taken = saved.stream()
                .filter(SavedEvent::runsNodes)
                .map(SavedEvent::webPort)
                .toList();
        Stream<Integer> own = saved.stream()
                .filter(one ->
                        one.runsNodes() && RestoredName.original(one.name()).equals(RestoredName.original(event)))
                .sorted(Comparator.comparing(one -> !one.name().equals(event)))
                .map(SavedEvent::webPort);
        Stream<Integer> others = IntStream.rangeClosed(FIRST, LAST)
                .boxed()
                .sorted(Comparator.comparing(port -> taken.contains(port) ? taken.size() - taken.indexOf(port) : 0));
        return Stream.concat(own, others)
                .filter(port -> port != 0 && isFree.test(port))
                .findFirst()
                .orElse(0);
    }

    private static boolean isFree(int port, String bind) {
        try {
            for (BindAddress network : BindAddress.candidates(bind)) {
                new ServerSocket(port, 1, network.local()).close();
            }
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }
}
