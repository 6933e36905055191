package org.gavel.node.cli.command;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gavel.node.cli.output.Lines;
import org.gavel.node.options.CliException;
import org.gavel.node.options.ExitCode;
import org.gavel.protocol.ledger.Ledger;
import org.gavel.protocol.text.PlainText;

/**
 * Keeps one command from presenting a partial answer as the whole. Once the command has read something with a gap, its
 * standard output says so, and it exits with 5. The reasons go to standard error.
 */
public final class Completeness {
    private static final String FIELD = "incomplete";

    private final Lines lines;
    private final boolean json;
    private final Set<String> gaps = new HashSet<>();
    private boolean isMarked;
    private boolean hasRecorded;

    Completeness(Lines lines, boolean json) {
        this.lines = lines;
        this.json = json;
    }

    /** Takes the reasons, if any, why what the command is about to print may be incomplete. */
    public void note(List<String> found) {
        found.stream().filter(gaps::add).map(PlainText::line).forEach(lines::err);
    }

    /** Prints a ledger's warnings, apart from its gaps. */
    public void warn(Ledger ledger) {
        ledger.warnings().stream()
                .filter(warning -> !ledger.gaps().contains(warning))
                .map(PlainText::line)
                .forEach(lines::err);
    }

    /** Makes the command succeed in spite of any gap, because a script would repeat a change that seems to fail. */
    public void onRecorded() {
        hasRecorded = true;
    }

    public boolean isIncomplete() {
        return !gaps.isEmpty();
    }

    /** Returns a line of standard output as it must be printed. */
    String marked(String line) {
        if (!json || !isIncomplete()) {
            return line;
        }
        JsonObject object = JsonParser.parseString(line).getAsJsonObject();
        object.addProperty(FIELD, true);
        isMarked = true;
        return object.toString();
    }

    /** Ends the output, and returns the command's exit code. */
    int conclude(int exitCode) {
        if (!isIncomplete()) {
            return exitCode;
        }
        if (!isMarked) {
            lines.out(json ? marked("{}") : "This answer may be incomplete.");
        }
        return exitCode == ExitCode.DONE && !hasRecorded ? ExitCode.INCOMPLETE : exitCode;
    }

    /** Returns the failure to report when something was not found. It may be among what is missing. */
    RuntimeException notFound(RuntimeException refusal) {
        return isIncomplete() && !hasRecorded
                ? new CliException(conclude(ExitCode.INCOMPLETE), PlainText.line(refusal.getMessage()), refusal)
                : refusal;
    }
}
