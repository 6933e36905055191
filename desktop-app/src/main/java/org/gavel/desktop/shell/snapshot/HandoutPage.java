package org.gavel.desktop.shell.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.gavel.desktop.shell.snapshot.Handout.Row;
import org.gavel.desktop.shell.snapshot.Handout.Seat;
import org.gavel.node.results.PrintedPage;
import org.gavel.node.text.Markup;
import org.gavel.protocol.identity.Uid;

/** Writes a handout as a page for printing, either complete or blank for students to fill in. */
public final class HandoutPage {
    private static final String BLANK_LINE = "<p class='blank'></p>";
    private static final int BLANK_ROWS_STEP = 5;
    /** This many fill two pages, and nobody works out a longer election by hand. */
    private static final int BLANK_ROWS_MAX = 60;

    private final Handout handout;
    private final boolean isBlank;
    private final List<Seat> seats;
    private final StringBuilder body = new StringBuilder();

    private HandoutPage(Handout handout, boolean isBlank) {
        this.handout = handout;
        this.isBlank = isBlank;
        seats = isBlank ? withoutWinner(handout) : handout.seats();
    }

    /** @param about the line above the headline, which names the cluster, the group and the time */
    public static String html(Handout handout, String about, boolean isBlank) throws IOException {
        HandoutPage page = new HandoutPage(handout, isBlank);
        page.add("p", "quiet", about);
        page.addHeadline();
        page.addRingAndTable();
        page.addDiagram();
        page.add("h2", "", handout.closingTitle());
        if (isBlank) {
            page.add("p", "", "LCR only nominates a node. What must that node do before it may lead, and why?");
            page.body.append(BLANK_LINE.repeat(3));
        } else {
            page.add("p", "", handout.closing());
        }
        try (InputStream style = HandoutPage.class.getResourceAsStream("handout.css")) {
            return PrintedPage.inEnglish(
                    "An election. " + about,
                    new String(style.readAllBytes(), StandardCharsets.UTF_8),
                    page.body.toString());
        }
    }

    /** Returns the ring from its lowest ID on, and without the note on the winner. */
    private static List<Seat> withoutWinner(Handout handout) {
        List<Seat> ring = new ArrayList<>(handout.seats());
        ring.replaceAll(seat ->
                seat.uid().equals(handout.account().leader()) ? new Seat(seat.uid(), seat.name(), "", false) : seat);
        ring.stream()
                .min(Comparator.comparing(Seat::uid))
                .ifPresent(lowest -> Collections.rotate(ring, -ring.indexOf(lowest)));
        return ring;
    }

    private void add(String tag, String style, String text) {
        body.append("<" + tag + " class='" + style + "'>" + Markup.escaped(text) + "</" + tag + ">\n");
    }

    private void addHeadline() {
        add("h1", "", isBlank ? "Who wins this election?" : handout.headline());
        if (isBlank) {
            add(
                    "p",
                    "",
                    handout.start()
                            + " List the messages of LCR, and what each receiver does with them. The table has spare rows. Then draw the messages.");
            body.append(
                    "<p class='answers'><span>Your name</span><span>Winner</span><span>Tokens</span><span>Announcements</span></p>");
        } else {
            add("p", "", handout.summary());
        }
    }

    private void addRingAndTable() {
        if (seats.isEmpty() && handout.rows().isEmpty()) {
            return;
        }
        body.append("<div class='beside'><div><h2>The ring at the election</h2>")
                .append(HandoutRing.of(
                        seats, isBlank ? Uid.NOBODY : handout.account().leader()))
                .append(
                        "</div><div><h2>The messages of LCR</h2><table><thead><tr><th></th><th>From, to</th><th>Message</th><th>At the receiver</th></tr></thead>");
        if (isBlank) {
            addBlankRows();
        } else {
            handout.rows().forEach(this::addRow);
        }
        body.append("</table></div></div>");
        boolean hasEmptyToken = handout.rows().stream()
                .anyMatch(row ->
                        !row.message().isMissing() && row.message().carries().isNobody());
        add(
                "p",
                "caption",
                "IDs are hexadecimal. A node that receives a higher ID before it has started sends no token of its own."
                        + (isBlank ? "" : " A filled number carries the winner's ID.")
                        + " A hop counts once, however often its datagram was sent."
                        + (hasEmptyToken
                                ? " An empty token comes from a node that is no candidate, and calls the next candidate to send its ID."
                                : ""));
    }

    /** The number of rows depends only on the size of the ring, so that it does not give the answer away. */
    private void addBlankRows() {
        long nodes = seats.stream().filter(seat -> !seat.isSkipped()).count();
        long worstCase = nodes * (nodes + 1) / 2 + nodes;
        long rows = Math.min(BLANK_ROWS_MAX, (worstCase / BLANK_ROWS_STEP + 1) * BLANK_ROWS_STEP);
        for (int number = 1; number <= rows; number++) {
            body.append("<tr><td>");
            add("span", "number", String.valueOf(number));
            body.append("</td><td></td><td></td><td></td></tr>");
        }
    }

    private void addRow(Row row) {
        if (!row.heading().isEmpty()) {
            body.append("<tr><th colspan='4' class='attempt'>" + Markup.escaped(row.heading()) + "</th></tr>");
        }
        body.append("<tr><td>");
        add("span", row.isWinners() ? "number filled" : "number", String.valueOf(row.number()));
        body.append("</td>");
        add("td", "", row.route());
        add("td", "", row.content());
        add("td", "", row.fate());
        body.append("</tr>");
    }

    private void addDiagram() {
        List<HandoutDiagram> bands = HandoutDiagram.of(handout, seats, isBlank);
        boolean hasLanes = bands.get(0).hasLanes();
        add("h2", "", hasLanes ? "In order of cause and effect" : "The phases");
        bands.forEach(band -> body.append(band.svg()));
        String times =
                " The times are the winner's, whose election begins with the first token that it sends or receives. "
                        + handout.account()
                                .lastHeard(handout.name(handout.account().former()));
        add("p", "caption", (legend(hasLanes) + times).strip());
    }

    private String legend(boolean hasLanes) {
        int missing = handout.account().lcr().missingCount();
        if (!hasLanes) {
            return "The phases are not to scale. There is no diagram, because "
                    + (missing == handout.account().messages()
                            ? "no message is known."
                            : "it would be too large to read.");
        }
        return isBlank
                ? "Each line is a node, and a question mark is a suspicion. Draw each message as a numbered arrow."
                : "Each line is a node, and each numbered arrow is a message of LCR. The columns are steps, and are not to scale. A question mark is a suspicion, a barred circle a discarded message, a cross one without a receipt, and a diamond a nomination."
                        + " Heartbeats, probes, pre-votes, acknowledgements, the no-op, and requests and promises beyond the quorum are left out"
                        + (missing > 0 ? ", and so are the messages whose events are missing." : ".");
    }
}
