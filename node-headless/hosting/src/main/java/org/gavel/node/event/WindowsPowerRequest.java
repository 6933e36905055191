package org.gavel.node.event;

import com.sun.jna.Function;
import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks Windows to keep the system, the display and this process running. It uses a power request, because a locked
 * screen defeats {@code SetThreadExecutionState}, and falls back to that older call if the request fails. Windows ties
 * the older call to a thread, so one long-lived thread must make all calls.
 */
final class WindowsPowerRequest {
    private static final int DISPLAY_REQUIRED = 0;
    private static final int SYSTEM_REQUIRED = 1;
    private static final int EXECUTION_REQUIRED = 3;
    private static final List<Integer> TYPES = List.of(SYSTEM_REQUIRED, DISPLAY_REQUIRED, EXECUTION_REQUIRED);

    private static final int ES_CONTINUOUS = 0x8000_0000;
    private static final int ES_SYSTEM_REQUIRED = 1;
    private static final int ES_DISPLAY_REQUIRED = 2;

    /** The command {@code powercfg /requests} shows this reason. */
    private static final String REASON = "A Gavel event is running";

    private static final int CONTEXT_SIMPLE_STRING = 1;
    /** This is the size of {@code REASON_CONTEXT} on 64-bit Windows. It is smaller on 32-bit Windows. */
    private static final int CONTEXT_BYTES = 32;

    private static final int FLAGS_OFFSET = 4;
    private static final int REASON_OFFSET = 8;

    /** Calls the functions of {@code kernel32.dll}. */
    interface Kernel {
        /** Calls {@code PowerCreateRequest}, and returns the handle, or null if that fails. */
        Pointer createRequest(String reason);

        /** Calls a function that returns 0 if it fails, and returns true if it has succeeded. */
        boolean call(String function, Object... arguments);
    }

    private final Kernel kernel;
    private List<Integer> granted = List.of();
    /** Is null while no request exists. */
    private Pointer handle;

    private boolean usesFallback;

    WindowsPowerRequest() {
        this(new NativeKernel());
    }

    WindowsPowerRequest(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Makes the request, unless it is held already. */
    void acquire() {
        if (!isHeld()) {
            renew();
        }
    }

    /** Makes a new request before it ends the former one, because an idle computer could fall asleep in between. */
    void renew() {
        Pointer former = handle;
        List<Integer> formerTypes = granted;
        handle = kernel.createRequest(REASON);
        granted = new ArrayList<>();
        for (int type : TYPES) {
            if (handle != null && kernel.call("PowerSetRequest", handle, type)) {
                granted.add(type);
            }
        }
        if (granted.size() < TYPES.size()) {
            usesFallback =
                    kernel.call("SetThreadExecutionState", ES_CONTINUOUS | ES_SYSTEM_REQUIRED | ES_DISPLAY_REQUIRED);
        }
        end(former, formerTypes);
    }

    private void end(Pointer request, List<Integer> types) {
        types.forEach(type -> kernel.call("PowerClearRequest", request, type));
        if (request != null) {
            kernel.call("CloseHandle", request);
        }
    }

    boolean isHeld() {
        return usesFallback || granted.size() == TYPES.size();
    }

    void release() {
        end(handle, granted);
        handle = null;
        granted = List.of();
        if (usesFallback) {
            kernel.call("SetThreadExecutionState", ES_CONTINUOUS);
            usesFallback = false;
        }
    }

    /** A security policy may forbid the native library, so a {@link LinkageError} counts as a refusal. */
    private static final class NativeKernel implements Kernel {
        @Override
        public Pointer createRequest(String reason) {
            byte[] text = (reason + '\0').getBytes(StandardCharsets.UTF_16LE);
            try (Memory context = new Memory((long) CONTEXT_BYTES + text.length)) {
                context.clear(); // The first field is the structure's version, which is 0.
                context.setInt(FLAGS_OFFSET, CONTEXT_SIMPLE_STRING);
                context.write(CONTEXT_BYTES, text, 0, text.length);
                context.setPointer(REASON_OFFSET, context.share(CONTEXT_BYTES));
                Pointer created = function("PowerCreateRequest").invokePointer(new Object[] {context});
                long invalidHandle = Native.POINTER_SIZE == Long.BYTES ? -1 : 0xFFFF_FFFFL;
                return (Pointer.nativeValue(created) & invalidHandle) == invalidHandle ? null : created;
            } catch (LinkageError e) {
                return null;
            }
        }

        @Override
        public boolean call(String function, Object... arguments) {
            try {
                return function(function).invokeInt(arguments) != 0;
            } catch (LinkageError e) {
                return false;
            }
        }

        private static Function function(String name) {
            return Function.getFunction("kernel32", name, Function.ALT_CONVENTION);
        }
    }
}
