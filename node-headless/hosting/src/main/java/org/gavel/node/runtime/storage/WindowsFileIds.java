package org.gavel.node.runtime.storage;

import com.sun.jna.Function;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.WString;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads the IDs of files on Windows, which Java does not report. */
final class WindowsFileIds {
    private static final int DRIVE_REMOVABLE = 2;
    private static final int DRIVE_FIXED = 3;
    private static final int SHARE_READ_WRITE_DELETE = 7;
    private static final int OPEN_EXISTING = 3;
    /** Windows opens a folder only with this flag. */
    private static final int BACKUP_SEMANTICS = 0x0200_0000;

    private static final int ERROR_FILE_NOT_FOUND = 2;
    /** {@code BY_HANDLE_FILE_INFORMATION} has this many 32-bit words, of which the last two are the ID. */
    private static final int INFORMATION_WORDS = 13;
    /** This prefix lifts the limit of 260 characters on a path. */
    private static final String LONG_PATH = "\\\\?\\";

    private WindowsFileIds() {}

    /** Returns false for a network drive, whose server may report NTFS for any file system. */
    static boolean areAvailable(Path file) throws IOException {
        try {
            int drive = call(
                    "GetDriveTypeW", new WString(file.toRealPath().getRoot().toString()));
            return (drive == DRIVE_FIXED || drive == DRIVE_REMOVABLE) && of(file) != 0;
        } catch (LinkageError e) {
            return false; // A security policy may forbid the native library.
        }
    }

    /** Returns the ID of a file or folder on a local drive. It asks for no access, so it hinders no running node. */
    static long of(Path file) throws IOException {
        WString name = new WString(LONG_PATH + file.toRealPath());
        Object[] arguments = {name, 0, SHARE_READ_WRITE_DELETE, null, OPEN_EXISTING, BACKUP_SEMANTICS, null};
        Pointer handle = function("CreateFileW").invokePointer(arguments);
        if ((int) Pointer.nativeValue(handle) == -1) {
            throw lastError(file);
        }
        try {
            int[] words = new int[INFORMATION_WORDS];
            if (call("GetFileInformationByHandle", handle, words) == 0) {
                throw lastError(file);
            }
            return (long) words[words.length - 2] << Integer.SIZE | Integer.toUnsignedLong(words[words.length - 1]);
        } finally {
            call("CloseHandle", handle);
        }
    }

    private static IOException lastError(Path file) {
        int error = Native.getLastError();
        return error == ERROR_FILE_NOT_FOUND
                ? new NoSuchFileException(file.toString())
                : new IOException("Windows reports error " + error + " for " + file);
    }

    private static int call(String name, Object... arguments) {
        return function(name).invokeInt(arguments);
    }

    private static Function function(String name) {
        return Function.getFunction("kernel32", name, Function.ALT_CONVENTION);
    }
}
