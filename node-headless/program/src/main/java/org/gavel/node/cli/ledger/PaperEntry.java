package org.gavel.node.cli.ledger;

import static org.gavel.node.cli.command.ClientCommand.await;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.prompts.PaperBids;
import org.gavel.node.client.prompts.PaperSheet;
import org.gavel.node.lists.LotsFile;
import org.gavel.node.lists.LotsFileException;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.client.ClientException;
import org.gavel.protocol.client.SaleInfo;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.ledger.SaleResult;
import org.gavel.protocol.money.AmountNotation;

/** Enters a file of paper bids for {@code correct --paper}. */
final class PaperEntry {
    /** The ledger is read once for this many entries, because reading a large one takes longer than recording. */
    private static final int BATCH = 50;

    private PaperEntry() {}

    /** Records nothing unless every line can be read. Repeating the command changes nothing unasked. */
    static void enter(EntryCommand command, AuctionHouse house, Ledger ledger, String saleId, Path paper) {
        SaleResult result = ledger.sale(saleId);
        PaperSheet sheet = read(paper, result.currency());
        sheet.notes().forEach(command::notice);
        SaleInfo sale = await(house.sale(result.saleId()));
        PaperBids bids = new PaperBids(sheet, ledger, sale, AmountNotation.TERMINAL);
        if (!bids.with(PaperBids.Effect.MISTAKE).isEmpty()) {
            bids.with(PaperBids.Effect.MISTAKE).forEach(line -> command.notice(line.sentence()));
            throw CliException.usage("nothing was recorded; correct " + SystemText.name(paper) + " and try again");
        }
        bids.lines().forEach(line -> command.notice(line.sentence()));
        command.confirm(bids);
        command.reason = command.reason.isBlank() ? PaperBids.REASON : command.reason;
        // Another desk may have entered a higher bid, or taken a payment, while the question was open.
        PaperBids latest = new PaperBids(sheet, await(house.ledger()), sale, AmountNotation.TERMINAL);
        if (latest.hasDoubtsBeyond(bids)) {
            command.confirm(latest);
        }
        List<Change> corrections = latest.corrections();
        for (int from = 0; from < corrections.size(); from += BATCH) {
            record(command, house, corrections.subList(from, Math.min(corrections.size(), from + BATCH)));
        }
        List<Change> losing = latest.losingBids();
        if (!losing.isEmpty()) {
            await(house.recordAll(losing, command.reason.strip()));
        }
    }

    private static void record(EntryCommand command, AuctionHouse house, List<Change> batch) {
        Ledger after;
        try {
            after = command.record(house, batch);
        } catch (ClientException e) {
            if (batch.size() > 1) {
                command.notice("further bids may have been recorded; enter the sheet again to record the rest");
            }
            throw e;
        }
        batch.forEach(change -> command.show(after, change));
    }

    private static PaperSheet read(Path paper, String currency) {
        try {
            return LotsFile.readBids(paper, currency, AmountNotation.TERMINAL);
        } catch (LotsFileException e) {
            throw new CliException(ExitCode.USAGE, e.getMessage(), e);
        }
    }
}
