package org.gavel.desktop.screens.ring;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.screens.ring.Detection.Accuser;
import org.gavel.protocol.heartbeat.FailureDetector;
import org.gavel.protocol.identity.Uid;

/** Puts the detection of silent nodes into words, beside each node and in the middle of the ring. */
final class DetectionWords {
    static final String TONE = "silence";

    private DetectionWords() {}

    /** Returns the note beside a node. */
    static NodeNote note(Detection detection, ClusterView view) {
        if (detection.accusers().isEmpty()) {
            return new NodeNote(missed(detection.missed()), "");
        }
        String by = " by " + who(uids(List.of(detection)), view);
        int probes = probes(List.of(detection));
        return new NodeNote(
                (detection.isDecided() ? "Declared dead" : "Suspected") + by, probes == 0 ? "" : probes(probes));
    }

    /**
     * Returns the text for the middle of the ring, if a node is silent. Of several nodes, it tells of those that are
     * being probed, or else of the verdicts, or else of the missed heartbeats. An election keeps its own text.
     *
     * @param usual the text about the auction, whose price moves to the last line
     */
    static CentreText centre(Map<Uid, Detection> detections, ClusterView view, CentreText usual) {
        if (view.elections().scene().isShown()) {
            return usual;
        }
        List<Predicate<Detection>> stages = List.of(
                detection -> !detection.accusers().isEmpty() && !detection.isDecided(),
                Detection::isDecided,
                detection -> true);
        String price = usual.price().isEmpty() ? "" : usual.title() + " · " + usual.price();
        return stages.stream()
                .flatMap(stage -> describe(detections, stage, view, price).stream())
                .findFirst()
                .orElse(usual);
    }

    private static Optional<CentreText> describe(
            Map<Uid, Detection> all, Predicate<Detection> stage, ClusterView view, String price) {
        List<Uid> nodes = all.keySet().stream()
                .filter(node -> all.get(node).silent() && stage.test(all.get(node)))
                .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<Detection> detections = nodes.stream().map(all::get).toList();
        List<Uid> accusers = uids(detections);
        int missed = detections.stream().mapToInt(Detection::missed).max().orElse(0);
        int probes = probes(detections);
        String whom = who(nodes, view);
        if (accusers.isEmpty()) {
            return text(
                    "Heartbeats", missed + " missed", whom + (nodes.size() == 1 ? " is" : " are") + " silent", price);
        } else if (detections.get(0).isDecided()) {
            String sentence = both(accusers, view) + " declared " + whom + " dead";
            return text(probes == 0 ? "" : "After " + probes(probes), "No answer", sentence, price);
        }
        String sentence = both(accusers, view) + (accusers.size() == 1 ? " suspects " : " suspect ") + whom;
        return text(
                missed == 0 ? "" : missed(missed),
                probes == 0 ? "Probing" : "Probe " + number(probes),
                sentence,
                price);
    }

    private static Optional<CentreText> text(String title, String figure, String sentence, String price) {
        return Optional.of(new CentreText(title, figure, "", false, sentence, TONE, price));
    }

    private static List<Uid> uids(List<Detection> detections) {
        return detections.stream()
                .flatMap(detection -> detection.foremost().stream())
                .map(Accuser::uid)
                .distinct()
                .toList();
    }

    /** Returns the most probes that one accuser has sent to one node. */
    private static int probes(List<Detection> detections) {
        return detections.stream()
                .flatMap(detection -> detection.foremost().stream())
                .mapToInt(accuser -> accuser.probes().size())
                .max()
                .orElse(0);
    }

    private static String probes(int count) {
        return number(count) + (count == 1 ? " probe" : " probes");
    }

    private static String number(int probes) {
        return probes + (probes < FailureDetector.TRACED_PROBES_MAX ? "" : "+");
    }

    private static String missed(int count) {
        return count + (count == 1 ? " heartbeat missed" : " heartbeats missed");
    }

    private static String both(List<Uid> nodes, ClusterView view) {
        return nodes.size() == 2 ? view.nameOf(nodes.get(0)) + " and " + view.nameOf(nodes.get(1)) : who(nodes, view);
    }

    private static String who(List<Uid> nodes, ClusterView view) {
        return nodes.size() == 1 ? view.nameOf(nodes.get(0)) : nodes.size() + " nodes";
    }
}
