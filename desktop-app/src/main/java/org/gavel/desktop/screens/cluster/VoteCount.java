package org.gavel.desktop.screens.cluster;

import java.util.Locale;
import org.gavel.protocol.monitor.AccountWords;
import org.gavel.protocol.monitor.GroupAccount;
import org.gavel.protocol.text.Plurals;

/**
 * Puts a group's tally into words, for its tab and for the head of the panel.
 *
 * @param brief such as "2/3"; empty if the group's voters are not known
 */
record VoteCount(String brief, String headline, String detail, Tone tone) {
    static final VoteCount NONE = new VoteCount("", "", "", Tone.UNKNOWN);

    /** How close a group is to losing its quorum. */
    enum Tone {
        SAFE,
        AT_RISK,
        PAUSED,
        UNKNOWN;

        String styleClass() {
            return "votes-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static VoteCount of(GroupAccount account) {
        if (!account.isCounted()) {
            return NONE;
        }
        int present = account.present().size();
        int voters = account.voters().size();
        String brief = present + "/" + voters;
        String share = present + " of " + Plurals.count(voters, "voter");
        String headline = share + (present == 1 ? " responds" : " respond");
        String needed = Plurals.count(account.needed(), "is needed", "are needed");
        String margin =
                needed + ", so " + (account.margin() == 0 ? "no other" : account.margin() + " more") + " may fail.";
        String work = account.isOfRing() ? "commits changes" : "takes bids";
        Tone tone = account.margin() == 0 ? Tone.AT_RISK : Tone.SAFE;
        return switch (account.state()) {
            case SERVING -> new VoteCount(brief, headline, margin + "\nThe group " + work + ".", tone);
            case ELECTING ->
                new VoteCount(
                        brief,
                        headline,
                        margin
                                + (account.isOfRing()
                                        ? "\nA manager is being elected."
                                        : "\nBids wait for an auctioneer."),
                        tone);
            case PAUSED ->
                new VoteCount(
                        brief,
                        headline,
                        needed
                                + (account.isOfRing() ? ", so no auction can start.\n" : ", so bidding is paused.\n")
                                + AccountWords.advice(account),
                        Tone.PAUSED);
            case UNKNOWN ->
                new VoteCount(
                        "?/" + voters,
                        share + (present == 1 ? " is in reach" : " are in reach"),
                        needed + ". The app cannot see whether the group " + work + ".",
                        Tone.UNKNOWN);
        };
    }
}
