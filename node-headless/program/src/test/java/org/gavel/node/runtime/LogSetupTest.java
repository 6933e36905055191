package org.gavel.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class LogSetupTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("gavel.trace");

    @Test
    void shouldBeFoundByLogbackWhoseOwnDefaultIsToLogEverything() {
        Logger root = logger.getLoggerContext().getLogger(Logger.ROOT_LOGGER_NAME);

        assertThat(root.iteratorForAppenders().next().getClass()).isEqualTo(defaultAppender());
    }

    private static Class<?> defaultAppender() {
        return newRootLogger().iteratorForAppenders().next().getClass();
    }

    @Test
    void shouldLogOnlyWarningsByDefault() {
        assertThat(newRootLogger().getLevel()).isEqualTo(Level.WARN);
    }

    /** An earlier test in this JVM may have run a node with {@code --verbose}, which sets the level. */
    private static Logger newRootLogger() {
        System.clearProperty(LogSetup.LEVEL);
        LoggerContext context = new LoggerContext();
        new LogSetup().configure(context);
        return context.getLogger(Logger.ROOT_LOGGER_NAME);
    }

    @Test
    void shouldGiveWayOnlyToAConfigurationFileThatExists(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("own.xml");
        assertThat(configureWith(file)).isEqualTo(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY);

        Files.writeString(file, "<configuration/>");
        assertThat(configureWith(file)).isEqualTo(ExecutionStatus.INVOKE_NEXT_IF_ANY);
    }

    private static ExecutionStatus configureWith(Path file) {
        System.setProperty(ClassicConstants.CONFIG_FILE_PROPERTY, file.toString());
        try {
            return new LogSetup().configure(new LoggerContext());
        } finally {
            System.clearProperty(ClassicConstants.CONFIG_FILE_PROPERTY);
        }
    }

    @Test
    void shouldWriteOneLineAndThenTheStackTrace() {
        LoggingEvent event = new LoggingEvent(
                "", logger, Level.WARN, "{} is 100% full", new IOException("disk"), new Object[] {"a"});
        event.setInstant(Instant.parse("2026-01-02T03:04:05.006Z"));

        assertThat(LogSetup.text(event, ZoneOffset.ofHours(1)).lines())
                .startsWith("04:04:05.006 WARN  trace: a is 100% full", "java.io.IOException: disk");
    }
}
