package org.gavel.node.client.prompts;

import java.util.ArrayList;
import java.util.List;
import org.gavel.protocol.ledger.Change;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.money.AmountNotation;

/**
 * A guest list that is about to be imported.
 *
 * @param text how its bytes were read
 * @param namings the changes that name its paddles
 * @param inheritedContacts a clause for each paddle that gets another name, but keeps its contact details
 */
public record GuestListImport(ListText text, Ledger ledger, List<Change> namings, List<String> inheritedContacts)
        implements Entry {
    @Override
    public Assessment assess(AmountNotation notation) {
        List<Doubt> doubts = new ArrayList<>(text.assess(notation).doubts());
        doubts.addAll(LedgerChanges.of(ledger, namings).assess(notation).doubts());
        if (!inheritedContacts.isEmpty()) {
            doubts.add(new Doubt(DoubtKind.INHERITED_CONTACT, String.join("; ", inheritedContacts) + "."));
        }
        return new Assessment(doubts, "Import the list anyway?", "Import it");
    }
}
