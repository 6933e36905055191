package org.gavel.desktop.screens.cluster;

import java.util.List;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.Role;
import org.gavel.desktop.ui.BoardLine;

/** Phrases that several parts of the Cluster screen share. */
final class ClusterPhrases {
    private static final int NAMES_MAX = 4;

    private ClusterPhrases() {}

    /** Returns a text such as "amber, delta and fjord". A long list ends with the number of omitted names. */
    static String list(List<String> names) {
        if (names.size() > NAMES_MAX) {
            return String.join(", ", names.subList(0, NAMES_MAX - 1)) + " and " + (names.size() - NAMES_MAX + 1)
                    + " others";
        }
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    static String names(List<NodeView> nodes) {
        return list(nodes.stream().map(NodeView::name).toList());
    }

    /** Returns the title of the auction's item, or the auction's ID if the board does not list it. */
    static String title(String auctionId, List<BoardLine> board) {
        return board.stream()
                .filter(line -> line.auctionId().equals(auctionId))
                .map(BoardLine::title)
                .findFirst()
                .orElse(auctionId);
    }

    /** Returns a text such as "auctioneer of Banker's lamp", "manager", or both joined by "and". */
    static String duty(NodeView node, List<BoardLine> board) {
        return duty(node.role(), node.auctionId(), board) + otherDuty(node, board);
    }

    /** Returns a text such as " and follower of Banker's lamp", or an empty string if the node has one role. */
    static String otherDuty(NodeView node, List<BoardLine> board) {
        return node.otherRole()
                .map(other -> " and " + duty(other, node.auctionId(), board))
                .orElse("");
    }

    static String duty(Role role, String auctionId, List<BoardLine> board) {
        return auctionId.isEmpty() || role == Role.INM ? role.word() : role.word() + " of " + title(auctionId, board);
    }

    static String capitalised(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
