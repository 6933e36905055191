package org.gavel.desktop.process;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import org.gavel.desktop.GavelDesktop;

/**
 * The program that {@link InterruptTest} starts: the real app, whose JVM shuts down as it does after Ctrl+C. A shutdown
 * hook keeps the window working until JavaFX has lost its renderer, as the hook that ends a demo's nodes does.
 */
final class InterruptedWindow {
    static final String RENDERER_GONE = "the window has outlived its renderer";
    private static final long TIMEOUT_S = 20;

    private InterruptedWindow() {}

    public static void main(String[] args) {
        GavelDesktop.main(args);
        CompletableFuture<Void> busy = new CompletableFuture<>();
        CompletableFuture<Void> reported = new CompletableFuture<>();
        Platform.runLater(() -> {
            Thread.UncaughtExceptionHandler app = Thread.currentThread().getUncaughtExceptionHandler();
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
                app.uncaughtException(thread, failure);
                reported.complete(null);
            });
            busy.complete(null);
            // JavaFX asks its renderer this whenever something moves under the mouse.
            while (true) {
                Platform.isSupported(ConditionalFeature.SCENE3D);
                Thread.yield();
            }
        });
        busy.join();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            reported.orTimeout(TIMEOUT_S, TimeUnit.SECONDS).join();
            System.out.println(RENDERER_GONE);
        }));
        System.exit(0);
    }
}
