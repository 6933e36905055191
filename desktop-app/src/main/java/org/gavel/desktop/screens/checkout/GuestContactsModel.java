package org.gavel.desktop.screens.checkout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.gavel.node.client.GuestApi;
import org.gavel.protocol.web.DirectoryPage;
import org.gavel.protocol.web.GuestContacts;
import org.gavel.protocol.web.WebDirectory;

/** Keeps a copy of the guests' contact details, which is empty for a user who may not see them. It uses no control. */
final class GuestContactsModel {
    /** The pause after a reading, so that a crowd at the check-in or a failing cluster causes no flood of them. */
    private static final long PAUSE_MS = 1_000;

    private final Supplier<GuestApi> house;
    private final Executor ui;
    private final Runnable onChange;
    private GuestContacts contacts = GuestContacts.NONE;
    /** The position of the directory to which the copy belongs, or null if it has to be read. */
    private DirectoryPage.Position readAt;

    private CompletableFuture<GuestContacts> reading;
    private long dueMs;

    /** @param onChange called on {@code ui} when the contact details have changed */
    GuestContactsModel(Supplier<GuestApi> house, Executor ui, Runnable onChange) {
        this.house = house;
        this.ui = ui;
        this.onChange = onChange;
    }

    GuestContacts contacts() {
        return contacts;
    }

    /** Reads the contact details if the directory has changed since the last reading. */
    void poll(WebDirectory directory, long nowMs) {
        if (reading != null || nowMs < dueMs || directory.position().equals(readAt)) {
            return;
        }
        dueMs = nowMs + PAUSE_MS;
        CompletableFuture<GuestContacts> request = house.get().visibleContacts();
        reading = request;
        request.whenCompleteAsync(
                (read, failure) -> {
                    if (reading == request) {
                        reading = null;
                        if (failure == null) {
                            readAt = directory.position();
                            accept(read);
                        }
                    }
                },
                ui);
    }

    /** Makes the next poll read them, for example because the user may have become a clerk. */
    void reload() {
        reading = null;
        readAt = null;
        dueMs = 0;
    }

    /** Forgets them, because the window shows another cluster. */
    void reset() {
        reload();
        accept(GuestContacts.NONE);
    }

    private void accept(GuestContacts read) {
        if (!read.equals(contacts)) {
            contacts = read;
            onChange.run();
        }
    }
}
