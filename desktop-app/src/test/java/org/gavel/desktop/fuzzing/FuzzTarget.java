package org.gavel.desktop.fuzzing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One of Gavel's readers, as a fuzzer sees it. */
interface FuzzTarget {
    /** Returns inputs that the reader accepts, made from the project's own files. */
    List<byte[]> seeds(Path folder) throws IOException;

    /**
     * Reads one input, and may write files into the folder. Any exception is a finding.
     *
     * @return false if the reader has refused the input in the way that its callers expect
     */
    boolean read(byte[] input, Path folder) throws IOException;
}
