package org.gavel.node.event;

import com.sun.jna.Pointer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A kernel that keeps power requests as Microsoft's documentation of {@code PowerSetRequest} describes. */
final class FakeWindows implements WindowsPowerRequest.Kernel {
    private static final Set<Object> SYSTEM_AND_DISPLAY = Set.of(0, 1);

    private final boolean hasPowerRequests;
    private final Map<Object, Set<Object>> typesByHandle = new HashMap<>();
    private long lastHandle;
    private boolean heldByThread;
    private int lapses;

    FakeWindows(boolean hasPowerRequests) {
        this.hasPowerRequests = hasPowerRequests;
    }

    @Override
    public Pointer createRequest(String reason) {
        if (!hasPowerRequests) {
            return null;
        }
        Pointer handle = new Pointer(++lastHandle);
        typesByHandle.put(handle, new HashSet<>());
        return handle;
    }

    @Override
    public boolean call(String function, Object... arguments) {
        boolean before = staysAwake();
        switch (function) {
            case "PowerSetRequest" -> typesByHandle.get(arguments[0]).add(arguments[1]);
            case "PowerClearRequest" -> typesByHandle.get(arguments[0]).remove(arguments[1]);
            case "CloseHandle" -> typesByHandle.remove(arguments[0]);
            case "SetThreadExecutionState" -> heldByThread = ((int) arguments[0] & 1) != 0;
            default -> throw new AssertionError(function);
        }
        if (before && !staysAwake()) {
            lapses++;
        }
        return true;
    }

    /** Ends all requests without telling their owners. The handles stay open. */
    void closeLid() {
        typesByHandle.values().forEach(Set::clear);
        heldByThread = false;
    }

    boolean staysAwake() {
        return heldByThread || typesByHandle.values().stream().anyMatch(types -> types.containsAll(SYSTEM_AND_DISPLAY));
    }

    /** Returns how often a call has allowed the computer to sleep. */
    int lapses() {
        return lapses;
    }

    int openHandles() {
        return typesByHandle.size();
    }
}
