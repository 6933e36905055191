package org.gavel.desktop.screens.ledger;

import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.gavel.desktop.model.items.MoneyFormat;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Dialogs;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Doubt;
import org.gavel.node.client.prompts.Entry;

/** Asks about a doubtful entry before it is recorded. */
public final class DoubtDialog {
    public static final String ID = "entry-doubt";

    private DoubtDialog() {}

    /** Returns {@link #confirm} for a model that knows no window. */
    public static BiConsumer<Entry, Runnable> on(Desk desk) {
        return (entry, record) -> confirm(desk, entry, record);
    }

    /** Runs {@code record} at once if the entry has no doubt, and otherwise after the user has confirmed it. */
    public static void confirm(Desk desk, Entry entry, Runnable record) {
        Assessment assessment = entry.assess(MoneyFormat.notation());
        if (!assessment.isDoubtful()) {
            record.run();
            return;
        }
        Dialogs.confirm(
                desk,
                new Dialogs.Question(
                        ID,
                        assessment.question(),
                        assessment.doubts().stream()
                                .map(Doubt::sentence)
                                .distinct()
                                .collect(Collectors.joining("\n")),
                        assessment.action(),
                        "Cancel"),
                record);
    }
}
