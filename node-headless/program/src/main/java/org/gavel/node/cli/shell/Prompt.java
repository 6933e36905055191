package org.gavel.node.cli.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gavel.node.cli.command.CommandContext;
import org.gavel.node.cli.command.ShellSyntax;
import org.gavel.node.cli.options.ClientOptions;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.cli.output.StandardStream;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.credentials.IdentityFile;
import org.gavel.node.files.PrivateFiles;
import org.gavel.node.options.ExitCode;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.text.PlainText;
import org.gavel.protocol.web.Computer;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.slf4j.LoggerFactory;

/** The shell at a terminal: history, completion, and events printed above the prompt. */
record Prompt(ShellSyntax syntax, CommandContext context, ClientOptions options, AuctionHouse house) {
    static final int HISTORY_LINES_MAX = 1_000;

    /** @return always 0: at a prompt, a failed command is the person's to repeat */
    int run() throws IOException {
        // Asking the terminal about grapheme clusters would swallow the lines that were typed or pasted ahead.
        try (Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).graphemeCluster(false).encoding(StandardStream.OUT.charset()).build()) {
            Shell[] shell = new Shell[1];
            LineReader reader = readerAt(terminal)
                    .variable(LineReader.HISTORY_FILE, historyFile())
                    .variable(LineReader.HISTORY_SIZE, HISTORY_LINES_MAX)
                    .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES_MAX)
                    .completer((itself, line, candidates) -> {
                        shell[0].refresh();
                        shell[0].candidates(line.words().subList(0, line.wordIndex()), line.word()).forEach(word -> candidates.add(new Candidate(word)));
                    })
                    .build();
            shell[0] = new Shell(syntax, context, options, house, new AbovePrompt(reader), question -> answer(reader, question));
            shell[0].refresh();
            Thread itself = Thread.currentThread();
            terminal.handle(Terminal.Signal.INT, signal -> itself.interrupt()); // ends the command that waits, not the shell
            reader.printAbove("gavel, cluster " + options.cluster.cluster() + ", you are " + options.as() + "; 'help' lists the commands, 'quit' exits");
            loop(reader, shell[0]);
        }
        return ExitCode.DONE;
    }

    /** Without the option, JLine replaces "!!" with the previous line, and drops backslashes. */
    static LineReaderBuilder readerAt(Terminal terminal) {
        return LineReaderBuilder.builder().terminal(terminal).appName("gavel").option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
    }

    /** Returns the history, made private: it may hold maximum bids, and JLine warns if others can read it. */
    private Path historyFile() {
        Path file = IdentityFile.directory(context.environment(), Computer.Platform.current(), SystemText.home()).resolve("history");
        try {
            Files.createDirectories(file.getParent());
            PrivateFiles.createOrRestrict(file);
        } catch (IOException e) {
            LoggerFactory.getLogger(Prompt.class).debug("the history cannot be saved", e);
        }
        return file;
    }

    private static void loop(LineReader reader, Shell shell) {
        while (!shell.hasQuit()) {
            try {
                shell.line(reader.readLine("gavel> "));
            } catch (UserInterruptException e) {
                // Ctrl-C throws the line away, as in every shell.
                reader.printAbove("'quit' or Ctrl-D ends the shell");
            } catch (EndOfFileException e) {
                shell.quit();
            }
        }
    }

    static String answer(LineReader reader, String question) {
        try {
            // JLine reads a prompt as a pattern, in which a percent sign begins a placeholder.
            return reader.readLine(question.replace("%", "%%"));
        } catch (UserInterruptException | EndOfFileException e) {
            // Walking away from the question is a no.
            return "no";
        }
    }

    /** Lines from any thread, without tearing what the person is typing. */
    private record AbovePrompt(LineReader reader) implements Lines {
        @Override
        public void out(String line) {
            reader.printAbove(line);
        }

        @Override
        public void err(String sentence) {
            reader.printAbove(PlainText.lines(sentence));
        }
    }
}
