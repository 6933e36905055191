package org.gavel.node.cli.ledger;

import static org.gavel.node.cli.command.ClientCommand.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.gavel.node.cli.output.CliException;
import org.gavel.node.cli.output.ExitCode;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.DoubtKind;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.text.FileTrouble;
import org.gavel.node.text.SavedText;
import org.gavel.node.text.SystemText;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/** Enters a file of paper bids for {@code correct --paper}. */
final class PaperEntry {
    private PaperEntry() {}

    /** Records nothing unless every line can be read. Repeating the command changes nothing more. */
    static void enter(EntryCommand command, AuctionHouse house, Ledger ledger, String saleId, Path paper) {
        String sheets = read(paper);
        SaleInfo sale = await(house.sale(ledger.sale(saleId).saleId()));
        PaperBids bids = PaperBids.read(sheets, ledger, sale, AmountNotation.TERMINAL);
        if (!bids.with(PaperBids.Effect.MISTAKE).isEmpty()) {
            bids.with(PaperBids.Effect.MISTAKE).forEach(line -> command.notice(line.sentence()));
            throw CliException.usage("nothing was recorded; correct " + SystemText.name(paper) + " and try again");
        }
        bids.lines().forEach(line -> command.notice(line.sentence()));
        command.confirm(notation -> new Assessment(
                bids.doubts().stream()
                        .map(sentence -> new Doubt(DoubtKind.UNKNOWN_TERMS, sentence))
                        .toList(),
                "Record the bids anyway?",
                "Record them"));
        command.reason = command.reason.isBlank() ? PaperBids.REASON : command.reason;
        Ledger after = await(house.ledger());
        // Another desk may have entered a higher bid while the question was open.
        PaperBids latest = PaperBids.read(sheets, after, sale, AmountNotation.TERMINAL);
        for (Change change : latest.changes()) {
            after = command.recordAndShow(house, change);
        }
        List<Change> losing = latest.losingBids(after);
        if (!losing.isEmpty()) {
            await(house.recordAll(losing, command.reason.strip()));
        }
    }

    private static String read(Path paper) {
        try {
            return SavedText.read(paper);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    SystemText.name(paper) + " cannot be read (" + FileTrouble.reason(e) + "); give a text or CSV file",
                    e);
        }
    }
}
