package org.gavel.desktop.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gavel.testing.Eventually;

/** Follows the steps of a page as a reader would, and fails at the first one that does not work as the page says. */
final class Walkthrough {
    /** The exit code of a node that obeys the 'kill' command. */
    private static final int KILLED = 137;

    private final Path scratch;
    private final StringBuilder transcript = new StringBuilder();
    private final List<Terminal> running = new ArrayList<>();

    Walkthrough(Path scratch) {
        this.scratch = scratch;
    }

    /** Every command so far, with its output. */
    String transcript() {
        return transcript.toString();
    }

    void follow(List<Step> page) throws IOException, InterruptedException {
        List<List<Step>> recipes = new ArrayList<>();
        for (Step step : page.stream().filter(one -> !one.excused).toList()) {
            if (recipes.isEmpty() || step.startsAfresh) {
                recipes.add(new ArrayList<>());
            }
            recipes.get(recipes.size() - 1).add(step);
        }
        for (List<Step> recipe : recipes) {
            try (Machines machines = new Machines(Files.createTempDirectory(scratch, "recipe"))) {
                machines.switchOn();
                for (Step step : recipe) {
                    take(step, machines);
                }
                checkRunningPrograms(recipe.get(0));
            }
        }
    }

    private void take(Step step, Machines machines) throws IOException, InterruptedException {
        Path folder = machines.folder(step.machines.get(0));
        for (String file : step.lotLists) {
            SampleLots.write(folder.resolve(file));
        }
        if (step.keepsRunning) {
            start(step, machines);
        } else {
            for (int machine : step.machines) {
                run(step, machines, machine);
            }
        }
        for (String file : step.sharedFiles) {
            for (int machine = 1; machine <= Machines.COUNT; machine++) {
                Files.copy(
                        folder.resolve(file),
                        machines.folder(machine).resolve(file),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private void start(Step step, Machines machines) throws IOException, InterruptedException {
        List<Terminal> started = new ArrayList<>();
        for (int machine : step.machines) {
            for (String command : step.commands) {
                started.add(machines.type(machine, command));
            }
        }
        running.addAll(started);
        for (Terminal terminal : started) {
            BooleanSupplier isUp =
                    () -> terminal.hasStarted() && step.expectedOutput.stream().allMatch(terminal.output()::contains);
            await(() -> !terminal.shell().isAlive() || isUp.getAsBoolean(), step, terminal);
            record(step, terminal);
            assertThat(terminal.shell().isAlive())
                    .as("%s: this should keep running:%n%s", step.place, terminal)
                    .isTrue();
        }
    }

    private void run(Step step, Machines machines, int machine) throws IOException, InterruptedException {
        String[] problem = {""};
        Supplier<String> report = () -> step.place + ": " + problem[0] + "\nStarted earlier:\n" + text(running);
        Eventually.RARELY.holds(report, () -> {
            problem[0] = attempt(step, machines, machine);
            return problem[0].isEmpty() || !step.eventually;
        });
        if (!problem[0].isEmpty()) {
            throw new AssertionError(report.get());
        }
    }

    /** Runs a step's commands once. Returns what went wrong, or "". */
    private String attempt(Step step, Machines machines, int machine) throws IOException, InterruptedException {
        List<Terminal> finished = new ArrayList<>();
        for (String command : step.commands) {
            Terminal terminal = machines.type(machine, command);
            await(() -> !terminal.shell().isAlive(), step, terminal);
            record(step, terminal);
            finished.add(terminal);
            int expected = finished.size() == step.commands.size() ? step.exitCode : 0;
            if (terminal.shell().exitValue() != expected) {
                return "the exit code is " + terminal.shell().exitValue() + " and not " + expected + ":\n" + terminal;
            }
        }
        String output = finished.stream().map(Terminal::output).collect(Collectors.joining());
        return step.expectedOutput.stream()
                .filter(expected -> !output.contains(expected))
                .findFirst()
                .map(missing -> "the output lacks \"" + missing + "\":\n" + text(finished))
                .orElse("");
    }

    /** A program may have finished its work or been killed on purpose, but it must not have failed. */
    private void checkRunningPrograms(Step first) {
        for (Terminal terminal : running) {
            if (!terminal.shell().isAlive()) {
                assertThat(terminal.shell().exitValue())
                        .as("recipe at %s, exit code of%n%s", first.place, terminal)
                        .isIn(0, KILLED);
            }
            assertThat(terminal.output())
                    .as("recipe at %s, %s", first.place, terminal.command())
                    .doesNotContain("\tat ");
        }
        running.clear();
    }

    private static void await(BooleanSupplier condition, Step step, Terminal terminal) throws InterruptedException {
        Eventually.SLOWLY.holds(() -> step.place + " waits for\n" + terminal, condition::getAsBoolean);
    }

    private void record(Step step, Terminal terminal) {
        transcript.append("# ").append(step.place).append('\n').append(terminal).append('\n');
    }

    private static String text(List<Terminal> terminals) {
        return terminals.stream().map(Terminal::toString).collect(Collectors.joining());
    }
}
