package org.gavel.desktop.shell;

import java.util.List;
import org.gavel.desktop.feed.AppClock;
import org.gavel.desktop.screens.auctions.AuctionsScreen;
import org.gavel.desktop.screens.charts.ChartsScreen;
import org.gavel.desktop.screens.checkout.CheckoutScreen;
import org.gavel.desktop.screens.checkout.GuestsScreen;
import org.gavel.desktop.screens.cluster.ClusterScreen;
import org.gavel.desktop.screens.learn.LearnScreen;
import org.gavel.desktop.screens.overview.OverviewScreen;
import org.gavel.desktop.screens.settings.PreferencesScreen;
import org.gavel.desktop.screens.timeline.TimelineScreen;
import org.gavel.desktop.ui.Screen;

/** The register of screens; a new one is added here and in {@code ScreenId}. */
final class Screens {
    private Screens() { }

    /** Those that have something to show of a recording. */
    static List<Screen> ofThePast() {
        return List.of(new ClusterScreen(AuctionsScreen.replayPanel()), new TimelineScreen(), new ChartsScreen());
    }

    static List<Screen> create(AuctionsScreen auctions, AppClock clock) {
        return List.of(new ClusterScreen(auctions.bidPanel()), auctions, new TimelineScreen(), new ChartsScreen(),
            new PreferencesScreen(), new LearnScreen(clock), new CheckoutScreen(),
            new OverviewScreen(auctions.saleControls()), new GuestsScreen());
    }
}
