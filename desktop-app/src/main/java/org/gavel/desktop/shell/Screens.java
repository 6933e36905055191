package org.gavel.desktop.shell;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

    static List<Screen> create(AuctionsScreen auctions, AppClock clock, Optional<Path> userFolder) {
        return List.of(new ClusterScreen(auctions.bidPanel()), auctions, new TimelineScreen(), new ChartsScreen(),
            new PreferencesScreen(), new LearnScreen(clock, userFolder), new CheckoutScreen(),
            new OverviewScreen(auctions.saleControls()), new GuestsScreen());
    }
}
