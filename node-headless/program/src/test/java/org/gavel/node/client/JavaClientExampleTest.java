package org.gavel.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.gavel.protocol.client.AuctionHistories;
import org.gavel.protocol.client.AuctionListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the examples and the list of methods in docs/reference/java-client.md. */
class JavaClientExampleTest {
    private static final Path EXAMPLE = Path.of("../../docs/examples/FirstBid.java");
    private static final Path PAGE = Path.of("../../docs/reference/java-client.md");

    static Stream<String> examples() throws IOException {
        return Pattern.compile("```java\\R(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1));
    }

    @ParameterizedTest(name = "example {index}")
    @MethodSource("examples")
    void shouldCompileEachExample(String code, @TempDir Path folder) throws IOException {
        String name = Pattern.compile("class (\\w+)")
                .matcher(code)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        Path source = Files.writeString(folder.resolve(name + ".java"), code);
        String classPath = System.getProperty("java.class.path");
        String[] arguments = {"-proc:none", "-cp", classPath, source.toString()};
        ByteArrayOutputStream messages = new ByteArrayOutputStream();

        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);

        assertThat(exitCode).as(messages.toString(Charset.defaultCharset())).isZero();
        assertThat(folder.resolve(name + ".class")).exists();
    }

    @ParameterizedTest
    @ValueSource(classes = {AuctionHouse.class, AuctionHistories.class, AuctionListener.class})
    void shouldNameEveryMethod(Class<?> promised) throws IOException {
        String page = Files.readString(PAGE);

        assertThat(promised.getMethods()).extracting(Method::getName).allMatch(name -> page.contains("`" + name + "`"));
    }

    @Test
    void shouldShowTheSameCodeOnThePage() throws IOException {
        assertThat(Files.readString(PAGE)).containsIgnoringNewLines("```java\n" + Files.readString(EXAMPLE) + "```");
    }
}
