package org.gavel.desktop.screens.phones;

import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.node.client.web.WebLinks;

/**
 * What the organiser should know or do so that phones reach the bidding page.
 *
 * @param command a command line that helps, or an empty string
 */
record PhoneAdvice(String heading, String text, String command) {
    private static final String START_WEB_NODE =
            "gavel-node node --bind lan --passphrase-file passphrase.txt --web 8080";

    static PhoneAdvice of(PhoneStatus status) {
        return switch (status.state()) {
            case SIMULATION ->
                new PhoneAdvice(
                        "Phones cannot join a simulation",
                        "A simulated cluster exists only inside this app and serves no page. To try the page in a"
                                + " browser, click the cluster's name in the header and start a demo cluster.",
                        "");
            case REPLAY -> new PhoneAdvice("Phones cannot join a recording", "Connect to a running cluster first.", "");
            case SEARCHING ->
                new PhoneAdvice(
                        "Looking for the bidding page", "Its address appears here as soon as a node answers.", "");
            case NO_WEB_NODE ->
                new PhoneAdvice(
                        "No node serves the bidding page",
                        "Start your nodes with --web and a port, on the Wi-Fi that the guests use. If two or more"
                                + " serve the page, phones move to another when one fails.",
                        START_WEB_NODE);
            case NO_ANSWER ->
                new PhoneAdvice(
                        "The bidding page does not answer",
                        "This computer gets no answer from "
                                + String.join(", ", status.directory().urls())
                                + ". Check that these nodes are running and that no firewall blocks their ports.",
                        "");
            case SERVED -> of(status.links().orElseThrow());
        };
    }

    /** Returns the advice for an event, whose staff do not start nodes. */
    static PhoneAdvice inEvent(PhoneStatus status) {
        if (status.links().isEmpty()) {
            return new PhoneAdvice(
                    "Looking for the bidding page",
                    "The code appears here as soon as one of the event's computers answers.",
                    "");
        }
        return status.links().get().isLoopback()
                ? new PhoneAdvice(
                        "No phone can open this address",
                        "Connect this computer to the guests' Wi-Fi. The code then changes by itself.",
                        "")
                : new PhoneAdvice(
                        "Scan, type a name, bid",
                        "Join this computer's Wi-Fi on the phone, and scan the code with its camera. If the page does not open, check that this computer's firewall allows Gavel.",
                        "");
    }

    private static PhoneAdvice of(WebLinks links) {
        return links.isLoopback()
                ? new PhoneAdvice(
                        "No phone can open this address",
                        "It works only in a browser on this computer. For phones, start the nodes on the guests'"
                                + " Wi-Fi:",
                        START_WEB_NODE)
                : new PhoneAdvice(
                        "Scan, type a name, bid",
                        "Guests join this computer's Wi-Fi and scan the code with their camera. They need no app and"
                                + " no internet. If the node at this address fails, the code changes to another.",
                        "");
    }
}
