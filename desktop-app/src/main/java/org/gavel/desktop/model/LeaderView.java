package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gavel.protocol.identity.Uid;

/**
 * Whom the living nodes name as INM.
 *
 * @param claims the most named first; one with NOBODY stands for nodes that name none
 */
public record LeaderView(List<Claim> claims) {
    /**
     * @param inm   who is named
     * @param name  that one's name, or 'none'
     * @param by    how many living nodes name it
     */
    public record Claim(Uid inm, String name, int by) { }

    public LeaderView {
        claims = List.copyOf(claims);
    }

    /** Counts who names whom. */
    static LeaderView of(List<NodeView> living, Map<Uid, String> names) {
        Map<Uid, Integer> votes = new LinkedHashMap<>();
        for (NodeView node : living) {
            String inm = node.status().inm();
            votes.merge(inm.isEmpty() ? Uid.NOBODY : Uid.parseHex(inm), 1, Integer::sum);
        }
        List<Claim> claims = new ArrayList<>();
        votes.forEach((inm, by) -> claims.add(new Claim(inm, inm.isNobody() ? "none" : names.getOrDefault(inm, inm.shortForm()), by)));
        claims.sort((a, b) -> a.by() != b.by() ? Integer.compare(b.by(), a.by()) : a.inm().compareTo(b.inm()));
        return new LeaderView(claims);
    }

    /** Returns the claims as they would be if each node that names one of these managers named the other instead. */
    public LeaderView replacing(Set<Uid> managers, Uid other, String otherName) {
        int moved = claims.stream().filter(claim -> managers.contains(claim.inm()) || claim.inm().equals(other)).mapToInt(Claim::by).sum();
        List<Claim> replaced = new ArrayList<>(claims);
        replaced.removeIf(claim -> managers.contains(claim.inm()) || claim.inm().equals(other));
        if (moved > 0) {
            replaced.add(new Claim(other, other.isNobody() ? "none" : otherName, moved));
        }
        replaced.sort((a, b) -> Integer.compare(b.by(), a.by()));
        return new LeaderView(replaced);
    }

    /** All living nodes name the same INM. */
    public boolean agreed() {
        return claims.size() == 1 && !claims.get(0).inm().isNobody();
    }

    /** 'Manager: birch (all nodes agree)'; 'birch (4) · delta (2)'; 'No manager known'. */
    public String sentence() {
        if (claims.isEmpty()) {
            return "No manager known";
        }
        if (agreed()) {
            return "Manager: " + claims.get(0).name() + " (all nodes agree)";
        }
        if (claims.size() == 1) {
            return "No node reports a manager";
        }
        StringBuilder text = new StringBuilder();
        for (Claim claim : claims) {
            text.append(text.length() == 0 ? "" : " · ").append(claim.name()).append(" (").append(claim.by()).append(')');
        }
        return text.toString();
    }
}
