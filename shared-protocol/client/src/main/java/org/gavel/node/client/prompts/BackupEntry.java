package org.gavel.node.client.prompts;

import java.util.List;
import org.gavel.protocol.money.AmountNotation;

/**
 * A backup that is about to be restored.
 *
 * @param gaps the sentences with which it was saved as incomplete; a complete backup has none
 */
public record BackupEntry(List<String> gaps) implements Entry {
    public BackupEntry {
        gaps = List.copyOf(gaps);
    }

    @Override
    public Assessment assess(AmountNotation notation) {
        if (gaps.isEmpty()) {
            return Assessment.CLEAR;
        }
        String sentence = "This backup was saved as incomplete. Bids, corrections, charges and payments may be missing,"
                + " so its bills may be wrong even if they look paid. The warning at the time was: "
                + String.join(" ", gaps);
        return new Assessment(
                List.of(new Doubt(DoubtKind.INCOMPLETE_BACKUP, sentence)),
                "Restore this backup anyway?",
                "Restore the backup");
    }
}
