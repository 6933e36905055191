package org.gavel.node.verification.mutation.compiler;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.gavel.node.verification.mutation.Patch;

/** Compiles patched sources in memory, against the class path. Needs a JDK and the project's sources: for builds and tests. */
public final class PatchCompiler {
    private PatchCompiler() { }

    /**
     * @param project the directory with the modules
     * @return each class of the patched files, by its name
     * @throws IllegalStateException that names the patch if it no longer fits the sources
     */
    public static Map<String, byte[]> compile(Patch patch, Path project) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (Patch.Change change : patch.changes()) {
            texts.computeIfAbsent(change.path(), path -> source(project.resolve(path)));
            texts.computeIfPresent(change.path(), (path, text) -> change.applyTo(text, patch.name()));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> complaints = new DiagnosticCollector<>();
        List<JavaFileObject> sources = new ArrayList<>();
        texts.forEach((path, text) -> sources.add(new Source(path, text)));
        try (StandardJavaFileManager standard = compiler.getStandardFileManager(complaints, null, null); InMemory memory = new InMemory(standard)) {
            List<String> options = List.of("--release", "17", "-proc:none", "-nowarn", "-implicit:none", "-classpath", System.getProperty("java.class.path"));
            if (!compiler.getTask(null, memory, complaints, options, null, sources).call()) {
                throw new IllegalStateException("patch '" + patch.name() + "' does not compile: " + complaints.getDiagnostics().stream()
                    .filter(d -> d.getKind() == Diagnostic.Kind.ERROR).toList());
            }
            Map<String, byte[]> classes = new TreeMap<>();
            memory.written.forEach((name, bytes) -> classes.put(name, bytes.toByteArray()));
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String source(Path file) {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String path, String text) {
            super(URI.create("patched:///" + path), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class InMemory extends ForwardingJavaFileManager<StandardJavaFileManager> {
        private final Map<String, ByteArrayOutputStream> written = new TreeMap<>();

        InMemory(StandardJavaFileManager standard) {
            super(standard);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(JavaFileManager.Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("compiled:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return written.computeIfAbsent(name, key -> new ByteArrayOutputStream());
                }
            };
        }
    }
}
