package org.gavel.protocol.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import java.util.function.Consumer;
import org.gavel.protocol.membership.RingMachine;
import org.gavel.protocol.membership.ViewPayload;
import org.gavel.protocol.ring.RingView;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.wire.LogEntry;
import org.gavel.protocol.wire.MalformedException;

/**
 * Handles the ring's own log entries, which change the view or dissolve the ring, and passes the rest to the user's
 * state.
 */
final class ReplicatedMachine<S extends Replicated> implements RingMachine {
    private static final Gson GSON = new Gson();
    private static final byte[] NO_OUTCOME = "{}".getBytes(UTF_8);

    private enum Phase {
        UNUSED,
        USED,
        DISSOLVED
    }

    private record Snapshot(Phase phase, String view, String state) {}

    private final S state;
    private final Consumer<LogEntry> onApplied;
    private final Consumer<String> onFailed;
    private RingView view = RingView.NONE;
    private Phase phase = Phase.UNUSED;

    ReplicatedMachine(S state, Consumer<LogEntry> onApplied, Consumer<String> onFailed) {
        this.onFailed = onFailed;
        this.state = state;
        this.onApplied = onApplied;
    }

    /** A command is a JSON string in the log, so that no user's text looks like one of the ring's own commands. */
    static byte[] encode(String command) {
        return GSON.toJson(command).getBytes(UTF_8);
    }

    S state() {
        return state;
    }

    @Override
    public byte[] apply(LogEntry entry) {
        if (entry.kind() == LogEntry.Kind.CONFIG) {
            view = viewIn(entry);
        } else if (!isUsersData(entry)) {
            phase = hasUsersData() ? phase : Phase.DISSOLVED;
        } else if (phase != Phase.DISSOLVED) {
            phase = Phase.USED;
            applyToState(GSON.fromJson(new String(entry.body(), UTF_8), String.class));
            onApplied.accept(entry);
        }
        return NO_OUTCOME;
    }

    /** The entry counts as applied anyway, so that the other members reach it too and give the same reason. */
    private void applyToState(String command) {
        try {
            state.apply(command);
        } catch (RuntimeException e) {
            onFailed.accept("apply threw " + e + " for the command '" + PlainText.line(command)
                    + "'; check each command before you submit it");
        }
    }

    private static RingView viewIn(LogEntry entry) {
        try {
            return ViewPayload.in(entry);
        } catch (MalformedException e) {
            throw new IllegalStateException("the log has a view that cannot be read", e);
        }
    }

    @Override
    public RingView view() {
        return view;
    }

    @Override
    public boolean hasUsersData() {
        return phase == Phase.USED;
    }

    /** The ring's only command of its own is its dissolution, which has no client. */
    @Override
    public boolean isUsersData(LogEntry entry) {
        return entry.kind() == LogEntry.Kind.COMMAND && !entry.client().isNobody();
    }

    @Override
    public byte[] snapshot() {
        return GSON.toJson(new Snapshot(phase, ViewPayload.write(view), state.snapshot()))
                .getBytes(UTF_8);
    }

    @Override
    public void restore(byte[] json) throws MalformedException {
        try {
            Snapshot snapshot = GSON.fromJson(new String(json, UTF_8), Snapshot.class);
            view = ViewPayload.read(snapshot.view());
            phase = snapshot.phase();
            state.restore(snapshot.state());
        } catch (JsonParseException e) {
            throw new MalformedException("a snapshot that cannot be read: " + e.getMessage(), e);
        }
    }
}
