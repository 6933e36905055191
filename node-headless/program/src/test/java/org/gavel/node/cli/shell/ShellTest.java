package org.gavel.node.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gavel.node.cli.Program;
import org.gavel.protocol.client.AuctionEvent;
import org.gavel.protocol.client.NoAnswerException;
import org.gavel.protocol.client.RefusedException;
import org.gavel.protocol.client.ReportedOutcome;
import org.junit.jupiter.api.Test;

/** The shell's script mode. */
class ShellTest {
    private final Program program = new Program();

    @Test
    void shouldRunEachLineAsACommandOverOneConnection() {
        program.input = "# a remark\n\nlist\nstart lamp --duration 60s\nbid lamp-3 125\nleave lamp-3\nquit\nkill amber\n";
        assertThat(program.run("client", "--as", "mika")).isZero();
        assertThat(program.house.asked).containsExactly("list", "status",
                "start StartRequest[itemId=lamp, durationMs=60000, sellerName=mika, startPriceCents=null, reserveCents=null, houseSells=false, currency=null]", "status",
                "bid lamp-3 12500 null", "leave lamp-3");
        assertThat(program.house.closed).isTrue();
    }

    @Test
    void shouldGoOnAfterAFailureAndEndWithTheFirstOne() {
        program.input = "bid lamp-3 abc\nfrobnicate\nlist\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.house.asked).containsExactly("list", "status");
        assertThat(program.err).hasSize(2);
    }

    @Test
    void shouldRefuseAnOverlongLineBrieflyAndRunTheNextOne() {
        program.input = "leave lamp-1\r\nleave " + "x".repeat(10_000_000) + "\r\nleave lamp-3\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.house.asked.size()).isEqualTo(2);
        assertThat(program.house.asked).containsExactly("leave lamp-1", "leave lamp-3");
        assertThat(program.err).singleElement().asString().contains("4096 characters").hasSizeLessThan(200);
    }

    @Test
    void shouldRunALineOfExactlyTheLimit() {
        program.input = " ".repeat(4_096 - "leave lamp-3".length()) + "leave lamp-3";
        assertThat(program.run("client")).isZero();
        assertThat(program.house.asked).containsExactly("leave lamp-3");
    }

    @Test
    void shouldClipLongInputInErrorMessages() {
        String word = "x".repeat(4_000);
        program.input = String.join("\n", word, "list --" + word, "bid lamp-3 " + word, "wait " + word,
            "bid '" + "x ".repeat(2_000));
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.run("status", "--port", word.repeat(25))).isEqualTo(2);
        assertThat(program.err).hasSize(6).allSatisfy(error -> assertThat(error.length()).isLessThan(1_100));
        assertThat(program.err.get(0)).startsWith("there is no command 'xxx").contains("'help'");
    }

    @Test
    void shouldEndWithTheFirstFailuresOwnCode() {
        program.house.failure = new RefusedException("no");
        program.input = "join lamp-9\nbid lamp-9 x\n";
        assertThat(program.run("client")).isEqualTo(4);
    }

    @Test
    void shouldPrintEventsInTheBackgroundAndWaitForTheClose() {
        program.house.events = List.of(event(6, "{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":false,\"reason\":\"nobody bid\"}"));
        program.input = "join lamp-3\nwait lamp-3\n";
        assertThat(program.run("client")).isZero();
        assertThat(program.out).containsExactly("    6  closed, not sold: nobody bid");
    }

    @Test
    void shouldWaitForAnAuctionThatWasOverBeforeTheNextOneWasJoined() {
        program.input = "join lamp-3\njoin sextant-4\nwait lamp-3\nwait sextant-4\n";
        assertThat(program.run("client")).isZero();
    }

    /** Nobody waits for it, and nothing else would say why no more events come. */
    @Test
    void shouldSayWhyAnAuctionThatItFollowsIsGone() {
        program.house.endsBy = new NoAnswerException("another auction is called lamp-3 now");
        program.input = "join lamp-3\nlist\n";
        assertThat(program.run("client")).isZero();
        assertThat(program.err).contains("another auction is called lamp-3 now");
    }

    @Test
    void shouldNotComplainThatTheConnectionEndsWithIt() {
        program.house.endsAtOnce = false;
        for (String last : List.of("quit\n", "")) {
            program.input = "join lamp-3\n" + last;
            assertThat(program.run("client")).isZero();
        }
        assertThat(program.err).containsOnly("amber is silent");
    }

    @Test
    void shouldNotFollowOneAuctionTwice() {
        program.house.endsAtOnce = false;
        program.input = "join lamp-3\njoin lamp-3\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.err).contains("you are already following lamp-3");
    }

    @Test
    void shouldKnowWhatIsMeantAsTheProgramDoes() {
        program.house.events = List.of(event(6, "{\"type\":\"closed\",\"result\":\"accepted\",\"sold\":false,\"reason\":\"nobody bid\"}"));
        program.house.unknownAuctions = true;
        program.input = "JOIN lamp\nwait Lamp\nversion\nhelp join\ngavel-node list --json\n";
        assertThat(program.run("client")).isZero();
        assertThat(program.err).doesNotContain("there is no auction 'lamp'");
        assertThat(program.house.asked).endsWith("list");
        assertThat(program.out).anyMatch(line -> line.startsWith("gavel ")).anyMatch(line -> line.contains("join [OPTIONS]"));
    }

    /** As Ctrl-C does at a prompt. */
    @Test
    void shouldGoOnWhenAPersonWaitsNoLonger() {
        program.house.endsAtOnce = false;
        program.input = "join lamp-3\nwait lamp-3\nlist\n";
        // This happens at the join's notice, because picocli loses an interrupt while it measures the terminal.
        program.onError = () -> {
            program.onError = () -> { };
            Thread.currentThread().interrupt();
        };
        assertThat(program.run("client")).isEqualTo(130);
        assertThat(program.err).last().asString().startsWith("you are still a participant in lamp-3");
        assertThat(program.house.asked).endsWith("list", "status");
    }

    @Test
    void shouldWaitOnlyForWhatIsFollowed() {
        program.input = "wait lamp-3\n";
        assertThat(program.run("client")).isEqualTo(2);
    }

    @Test
    void shouldInheritJson() {
        program.input = "bid lamp-3 125\n";
        assertThat(program.run("client", "--json")).isZero();
        assertThat(program.out).singleElement().asString().startsWith("{\"result\":\"accepted\"");
    }

    @Test
    void shouldRefuseToChangeTheConnectionWithinTheShell() {
        program.input = "list --cluster other\nlist --as ada\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.err).hasSize(2).allSatisfy(line -> assertThat(line).contains("cannot be changed inside the shell"));
    }

    @Test
    void shouldSayWhichQuoteIsOpen() {
        program.input = "bid lamp-3 5 --note \"open\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("quote");
    }

    @Test
    void shouldTakeAnApostropheWithinAWordForALetter() {
        program.input = "bid lamp-3 1'250 --note O'Brien\nbid lamp-3 5 --note \"it's for us\"\nbid lamp-3 \"1 250,50 \u20ac\"\n";
        assertThat(program.run("client")).as("%s", program.err).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 125000 O'Brien", "bid lamp-3 500 it's for us", "bid lamp-3 125050 null in \u20ac");
    }

    /** As editors and spreadsheets save it. */
    @Test
    void shouldReadAScriptThatWasSavedOtherwise() {
        program.input = "\ufeffbid lamp-3 5 --note K\u00e4se\r\n";
        assertThat(program.run("client")).as("%s", program.err).isZero();
        program.encoding = StandardCharsets.UTF_16LE;
        assertThat(program.run("client")).as("%s", program.err).isZero();
        assertThat(program.house.asked).containsExactly("bid lamp-3 500 K\u00e4se", "bid lamp-3 500 K\u00e4se");
        program.input = "bid lamp-3 5 --note K\u00e4se\n";
        program.encoding = StandardCharsets.ISO_8859_1;
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.err).singleElement().asString().contains("it is not UTF-8 text");
    }

    @Test
    void shouldShowHelpForItsWords() {
        program.input = "help\n";
        assertThat(program.run("client")).isZero();
        assertThat(String.join("\n", program.out)).contains("quit").contains("wait").contains("isolate").doesNotContain("gavel-node node");
        program.input = "help start\n";
        assertThat(program.run("client")).isZero();
        assertThat(String.join("\n", program.out)).contains("--duration", "--json").doesNotContain("--cluster", "--timeout", "--as=");
    }

    @Test
    void shouldNeedAYesInAScript() {
        program.input = "forget amber\nforget amber --yes\n";
        assertThat(program.run("client")).isEqualTo(2);
        assertThat(program.house.asked).containsExactly("forget amber");
    }

    private static AuctionEvent event(long seq, String outcome) {
        return AuctionEvent.of("lamp-3", seq, 0, ReportedOutcome.of(outcome), false);
    }
}
