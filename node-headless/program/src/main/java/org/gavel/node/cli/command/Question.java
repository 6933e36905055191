package org.gavel.node.cli.command;

import java.io.Console;
import java.util.Locale;
import org.gavel.node.cli.options.StandardInput;
import org.gavel.node.client.prompts.Assessment;
import org.gavel.node.client.prompts.Entry;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.money.AmountNotation;
import org.gavel.protocol.text.PlainText;

/** Asks a person before something that cannot be taken back. */
public final class Question {
    private Question() { }

    /**
     * @param risk what may be lost, as a sentence
     * @throws CliException usage if nobody can be asked, refused if the person says no
     */
    public static void ask(CommandContext context, String risk, String deed) {
        if (!isYes(context, risk, deed)) {
            throw new CliException(ExitCode.REFUSED, "cancelled: you did not answer yes");
        }
    }

    /**
     * Returns if the entry has no doubt, or if somebody has confirmed it.
     *
     * @param yes true if the command has {@code --yes}
     * @throws CliException usage if a script runs the command, refused if the person says no
     */
    public static void confirm(CommandContext context, boolean yes, Entry entry) {
        Assessment assessment = entry.assess(AmountNotation.TERMINAL);
        if (yes || !assessment.isDoubtful()) {
            return;
        }
        String reasons = PlainText.line(assessment.reasons());
        if (!isWelcome(context)) {
            throw needsYes(reasons);
        }
        ask(context, reasons, PlainText.line(assessment.question()));
    }

    /** Returns the failure of a script that would have to answer a question. */
    public static CliException needsYes(String risk) {
        return CliException.usage(risk + " This command cannot ask for confirmation here; add --yes if you are sure.");
    }

    /** Asks like {@link #ask}, where a no is not a failure. */
    public static boolean isYes(CommandContext context, String risk, String deed) {
        requireSomebody(context, risk);
        String answer;
        if (context.shell() != null) {
            answer = context.shell().ask(risk + " " + deed + " (yes/no) ");
        } else {
            context.lines().err(risk);
            context.lines().err(deed + " Type yes to continue:");
            answer = StandardInput.readLine(context.in());
        }
        return answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }

    /** Whether a person waits for this command and can be asked in passing, where a script would go on without a question. */
    public static boolean isWelcome(CommandContext context) {
        return context.shell() == null ? context.interactive() && context.byHand().getAsBoolean() : context.shell().canAsk();
    }

    /** Before anything is sent: whoever cannot be asked has to say so beforehand. */
    public static void requireSomebody(CommandContext context, String risk) {
        if (!(context.shell() == null ? context.interactive() : context.shell().canAsk())) {
            throw needsYes(risk);
        }
    }

    /**
     * Asks for something that nobody else should read; a terminal does not show it.
     *
     * @throws CliException if the person gives nothing
     */
    public static String secret(CommandContext context, String question) {
        context.lines().err(question);
        Console console = context.in() == System.in ? System.console() : null;
        char[] typed = console == null ? StandardInput.readLine(context.in()).toCharArray() : console.readPassword();
        if (typed == null || new String(typed).isBlank()) {
            throw new CliException(ExitCode.REFUSED, "cancelled: nothing was entered");
        }
        return new String(typed);
    }
}
