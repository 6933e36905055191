package org.gavel.desktop.screens.election;

import java.util.List;
import org.gavel.desktop.model.ClusterView;
import org.gavel.desktop.model.election.ElectionScript;
import org.gavel.desktop.model.election.Flight;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.election.Step;
import org.gavel.desktop.model.election.Step.TokenState;
import org.gavel.protocol.identity.Uid;

/**
 * What the Tokens card says in one step.
 *
 * @param rows the tokens with the highest IDs
 * @param note says that there are more tokens, or none; may be empty
 * @param rule who is a candidate
 */
record TokensModel(List<Row> rows, String note, String rule) {
    /** A longer list would not be read before the next step. */
    static final int ROWS_MAX = 8;

    /** One token: its ID, its candidate, where it is, and what became of it. */
    record Row(String id, String from, String place, Flight.Fate fate) {}

    static TokensModel of(Playback playback, ClusterView view) {
        Step step = playback.step();
        List<TokenState> tokens = step.cast().tokens();
        List<Row> rows = tokens.stream()
                .limit(ROWS_MAX)
                .map(token -> new Row(
                        token.candidate().shortForm(),
                        "From " + view.nameOf(token.candidate()),
                        place(token, step.stage()) + view.nameOf(token.place()) + token.why(),
                        token.fate()))
                .toList();
        int more = tokens.size() - rows.size();
        String note = tokens.isEmpty() ? "No token is on its way yet." : more > 0 ? "and " + more + " more" : "";
        return new TokensModel(
                rows, note, forwarding(TokenWay.of(playback).forwarders(), view) + rule(playback.script()));
    }

    private static String forwarding(List<Uid> nodes, ClusterView view) {
        return switch (nodes.size()) {
            case 0 -> "";
            case 1 -> view.nameOf(nodes.get(0)) + " is not a candidate, so it only forwards tokens, even lower IDs. ";
            default -> nodes.size() + " nodes are not candidates, so they only forward tokens, even lower IDs. ";
        };
    }

    private static String place(TokenState token, Stage stage) {
        return switch (token.fate()) {
            case PASSED -> stage == Stage.TOKENS ? "On its way to " : "Last seen on its way to ";
            case DISCARDED -> "Discarded at ";
            case RETURNED -> "Back at ";
        };
    }

    private static String rule(ElectionScript script) {
        return (script.isOfRing()
                        ? "Only idle nodes are candidates, unless none of them can be elected."
                        : "Only the nodes of this auction are candidates.")
                + " The nominee leads only after a majority has promised to follow it.";
    }
}
