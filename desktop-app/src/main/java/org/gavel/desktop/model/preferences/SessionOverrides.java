package org.gavel.desktop.model.preferences;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Applies the theme from the command line for this session without saving it. A theme that the user chooses in the app
 * is saved.
 */
public final class SessionOverrides implements PreferencesStore {
    private final PreferencesStore store;
    private final boolean dark;
    private boolean savedDark;
    /** Whether the user has changed the theme in the app, which makes it permanent. */
    private boolean chosen;

    /**
     * Wraps the store.
     *
     * @param dark the theme for this session
     */
    public SessionOverrides(PreferencesStore store, boolean dark) {
        this.store = store;
        this.dark = dark;
    }

    @Override
    public Preferences load() {
        Preferences read = store.load();
        savedDark = read.dark();
        return read.withDark(dark);
    }

    @Override
    public void save(Preferences preferences) {
        chosen |= preferences.dark() != dark;
        store.save(chosen ? preferences : preferences.withDark(savedDark));
    }

    @Override
    public Optional<Path> folder() {
        return store.folder();
    }
}
