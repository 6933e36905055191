package org.gavel.desktop.testing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import org.gavel.desktop.model.phones.PhoneStatus;
import org.gavel.desktop.ui.Desk;
import org.gavel.desktop.ui.Feeds;
import org.gavel.desktop.ui.FileChoice;
import org.gavel.desktop.ui.Notice;
import org.gavel.desktop.ui.Overlays;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.client.web.WebLinks;
import org.gavel.protocol.web.WebDirectory;
import org.testfx.api.FxToolkit;

/** A desk without a window, for dialogs and for saving files. Its user accepts each suggested file name. */
public final class FakeDesk {
    public final List<Notice> notices = new CopyOnWriteArrayList<>();

    private final SimpleObjectProperty<PhoneStatus> phones = new SimpleObjectProperty<>(PhoneStatus.SEARCHING);
    private final AuctionHouse house;
    private final Optional<Path> folder;
    private final StackPane root;
    private final Overlays overlays;

    /** @param folder where the user saves files, or nothing if the user cancels */
    public FakeDesk(AuctionHouse house, Optional<Path> folder) throws TimeoutException {
        this.house = house;
        this.folder = folder;
        FxToolkit.registerPrimaryStage();
        root = TestWindow.call(() -> (StackPane) new Scene(new StackPane(), 1_000, 700).getRoot());
        overlays = TestWindow.call(() -> new Overlays(root, () -> root));
    }

    /** Lets a node serve phones under these links. */
    public void serve(WebLinks links) {
        TestWindow.run(
                () -> phones.set(new PhoneStatus(PhoneStatus.State.SERVED, Optional.of(links), WebDirectory.EMPTY)));
    }

    /** Lets the desk read this directory. Call it after {@link #serve}. */
    public void read(WebDirectory directory) {
        TestWindow.run(() ->
                phones.set(new PhoneStatus(phones.get().state(), phones.get().links(), directory)));
    }

    public Desk desk() {
        return proxy(Desk.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "clock" -> VirtualTime.clock();
            case "house" -> house;
            case "phones" -> phones;
            case "overlays" -> overlays;
            case "readOnly" -> false;
            case "ui" -> (Executor) Platform::runLater;
            case "feeds" -> namedUser();
            case "notify" -> notices.add((Notice) arguments[0]);
            case "choose" -> answer(arguments[1], folder.map(path -> path.resolve(((FileChoice) arguments[0]).name())));
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        });
    }

    /** Answers a proxy's call of {@link Desk#choose}, whose second argument is given. */
    @SuppressWarnings("unchecked")
    public static Void answer(Object receiver, Optional<Path> file) {
        ((Consumer<Optional<Path>>) receiver).accept(file);
        return null;
    }

    private static Feeds namedUser() {
        return proxy(Feeds.class, (proxy, method, arguments) -> {
            ((Runnable) arguments[0]).run();
            return null;
        });
    }

    /** Returns an implementation of an interface of which a test needs only a few methods. */
    public static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Returns the node with this ID in the open dialog, or null. It must be called on the JavaFX thread. */
    public <T extends Node> T find(String id, Class<T> type) {
        root.applyCss();
        return type.cast(root.lookup("#" + id));
    }

    /** Waits for the first notice. */
    public Notice awaitNotice() {
        TestWindow.await("a notice", () -> !notices.isEmpty());
        return notices.get(0);
    }
}
