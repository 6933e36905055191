package org.gavel.desktop.model;

import java.util.ArrayList;
import java.util.List;

/** Puts a {@link GroupAccount} into sentences, so that all screens say the same. */
public final class AccountWords {
    /** With more candidates than this, the advice names only as many as are needed. */
    private static final int CHOICE_MAX = 4;

    private AccountWords() {}

    /** Says why a group without a visible quorum does not serve, and what would help. */
    public static String troubleAndAdvice(GroupAccount account) {
        return (trouble(account) + " " + advice(account)).strip();
    }

    /** Describes a group that lacks a quorum, as far as the app can see. */
    public static String trouble(GroupAccount account) {
        boolean paused = account.state() == GroupAccount.State.PAUSED;
        String state;
        if (account.isOfRing()) {
            state = paused ? "No auction can start" : "It is unknown whether the ring has a quorum";
        } else {
            state = paused
                    ? account.title() + " is paused"
                    : "It is unknown whether " + account.title() + " takes bids";
        }
        int present = account.tally().present().size();
        return state + ": " + (present == 0 ? "none" : "only " + present) + " of "
                + (account.isOfRing() && paused ? "the ring's " : "its ")
                + account.voters().size()
                + (account.voters().size() == 1 ? " vote" : " votes") + (present > 1 ? " are" : " is")
                + " in reach, and " + account.needed() + (account.needed() == 1 ? " is" : " are") + " needed.";
    }

    /** Returns the remedy as one sentence, or an empty string. */
    public static String advice(GroupAccount account) {
        Remedy remedy = account.remedy();
        if (remedy.giveUp()) {
            return "Too many logs are lost or doubtful for a restart to help. The command 'gavel-node status' lists the ways to continue.";
        }
        List<String> steps = new ArrayList<>();
        if (remedy.heal()) {
            steps.add("heal the network");
        }
        if (remedy.count() > 0) {
            steps.add((remedy.reconnect() ? "reconnect or restart " : "restart ") + choice(remedy));
        }
        if (!remedy.waitFor().isEmpty()) {
            steps.add("wait for " + list(names(remedy.waitFor())));
        }
        String text = String.join(", and ", steps);
        return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static String choice(Remedy remedy) {
        List<String> names = names(remedy.candidates());
        if (remedy.count() == names.size() || names.size() > CHOICE_MAX) {
            return list(names.subList(0, remedy.count()));
        }
        return remedy.count() == 1 ? String.join(" or ", names) : remedy.count() + " of " + list(names);
    }

    private static List<String> names(List<GroupMember> members) {
        return members.stream().map(GroupMember::name).toList();
    }

    /** Joins at least one name, as in "amber, birch and cedar". */
    static String list(List<String> names) {
        int last = names.size() - 1;
        return (last == 0 ? "" : String.join(", ", names.subList(0, last)) + " and ") + names.get(last);
    }
}
