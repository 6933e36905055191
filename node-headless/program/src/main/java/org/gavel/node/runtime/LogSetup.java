package org.gavel.node.runtime;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.NopStatusListener;
import java.io.File;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.regex.Pattern;

/**
 * Sends the log to standard error. Logback finds this class as a service. A configuration file with a pattern would do
 * the same, but reading it costs a web node a sixth of its start.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class LogSetup extends ContextAwareBase implements Configurator {
    /** This system property names the lowest level that is logged. The default is WARN. */
    public static final String LEVEL = "gavel.log.level";

    private static final int NANOS_PER_MILLI = 1_000_000;
    private static final int LEVEL_CHARS = 5;
    private static final Pattern URL = Pattern.compile("(file|jar|https?):");

    @Override
    public ExecutionStatus configure(LoggerContext log) {
        if (hasConfigurationFile()) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        log.getStatusManager().add(new NopStatusListener());
        StandardError appender = new StandardError();
        appender.setContext(log);
        appender.start();
        Logger root = log.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty(LEVEL), Level.WARN));
        root.addAppender(appender);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** An operator, or a program that uses the Java client, may bring a configuration of its own. */
    private static boolean hasConfigurationFile() {
        ClassLoader loader = LogSetup.class.getClassLoader();
        String named = System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY);
        // Without a configuration, Logback would log everything to standard output.
        return named != null
                        && (URL.matcher(named).lookingAt()
                                || new File(named).isFile()
                                || loader.getResource(named) != null)
                || loader.getResource(ClassicConstants.AUTOCONFIG_FILE) != null
                || loader.getResource(ClassicConstants.TEST_AUTOCONFIG_FILE) != null;
    }

    /** Returns the time, level, simple name of the logger and message as one line, followed by any stack trace. */
    static String text(ILoggingEvent event, ZoneId zone) {
        String logger = event.getLoggerName();
        LocalTime at = LocalTime.ofInstant(event.getInstant(), zone);
        String time = digits(at.getHour(), 2) + ":" + digits(at.getMinute(), 2) + ":" + digits(at.getSecond(), 2) + "."
                + digits(at.getNano() / NANOS_PER_MILLI, 3);
        String level = (event.getLevel() + " ").substring(0, LEVEL_CHARS);
        String line = time + " " + level + " " + logger.substring(logger.lastIndexOf('.') + 1) + ": "
                + event.getFormattedMessage() + System.lineSeparator();
        return event.getThrowableProxy() == null ? line : line + ThrowableProxyUtil.asString(event.getThrowableProxy());
    }

    /** A verbose node logs every step of an election, and {@code String.format} took a sixth of a cold one's time. */
    private static String digits(int number, int width) {
        String text = Integer.toString(number);
        return "0".repeat(width - text.length()) + text;
    }

    private static final class StandardError extends AppenderBase<ILoggingEvent> {
        @Override
        protected void append(ILoggingEvent event) {
            System.err.print(text(event, ZoneId.systemDefault()));
        }
    }
}
