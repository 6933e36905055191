package org.gavel.desktop.screens.learn.lesson;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gavel.desktop.model.Sentences;
import org.gavel.desktop.screens.learn.lesson.Lesson.Page;
import org.gavel.desktop.screens.learn.lesson.Lesson.Part;
import org.gavel.desktop.screens.learn.lesson.Lesson.Question;
import org.gavel.desktop.screens.learn.lesson.Lesson.Quote;
import org.gavel.desktop.screens.learn.lesson.Lesson.Step;
import org.gavel.desktop.screens.learn.lesson.Lesson.Text;
import org.gavel.desktop.screens.learn.lesson.Lesson.When;
import org.gavel.desktop.screens.learn.lesson.LessonView.Kind;
import org.gavel.desktop.screens.learn.lesson.LessonView.Line;
import org.gavel.desktop.screens.learn.lesson.LessonView.State;
import org.gavel.node.verification.simulation.SimulatedNode;
import org.gavel.node.verification.simulation.World;
import org.gavel.protocol.host.simulation.RunPosition;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.trace.TraceEvent;

/**
 * Plays one lesson on a simulated cluster. Simulated time is paused while the student reads or thinks, so the seed
 * alone determines the run. The methods that return a snapshot may be called on any thread, and all others only on the
 * simulation's.
 */
public final class LessonPlayer {
    /** A step that waits for a condition gives up after this much simulated time. */
    static final long STEP_MS_MAX = 60_000;
    /** Every node reports its status within this time, after which the picture is up to date. */
    private static final long SETTLE_MS = 2_500;
    /** The longest wait for elections to settle, because a side without a quorum may hold them repeatedly. */
    private static final long SETTLE_MS_MAX = 10_000;

    private static final int EVENTS_SHOWN_MAX = 12;
    private static final double MS_PER_S = 1_000;

    /** Runs the simulation. A change of pace takes effect from its next step. */
    public interface Simulator {
        /** Replaces the simulation with one that has no nodes, and passes that to {@code start} on its own thread. */
        void restart(Consumer<World> start);

        void setPaused(boolean paused);

        /** Turns fast-forward on or off. It is used while there is nothing to see. */
        void setFastForward(boolean fast);
    }

    private final Lesson lesson;
    private final long seed;
    private final Simulator simulator;
    private final DiagramRecorder diagrams = new DiagramRecorder();
    private final List<Line> lines = new ArrayList<>();
    private volatile LessonView view = LessonView.PREPARING;
    private volatile LessonAuction auction;
    private volatile Set<Uid> cutOff = Set.of();
    private volatile List<Prediction> predictions = List.of();
    private volatile LessonCluster cluster;
    private State state = State.PREPARING;
    private int page;
    private int part;
    private Step step;
    private long stepMs;
    /** When the current step finished, or -1 while it is running. */
    private long doneMs;

    private Question question;
    private String questionText;
    private List<Choice> choices = List.of();
    private final List<Pending> pending = new ArrayList<>();
    private Boolean right;
    /** The page on which the present cluster was formed. */
    private int firstPage;
    /** What has been done to the present cluster, and when. */
    private final List<Input> inputs = new ArrayList<>();

    /** A prediction whose outcome is not known yet. */
    private record Pending(Question question, String text, Choice choice) {}

    private record Input(RunPosition position, BiConsumer<LessonPlayer, World> action) {}

    /** A repetition is driven from one recorded position to the next, within one cluster. */
    private static final class Unpaced implements Simulator {
        @Override
        public void restart(Consumer<World> start) {
            throw new IllegalStateException("a repetition never leaves its cluster");
        }

        @Override
        public void setPaused(boolean paused) {
            // The recorded positions decide when time passes.
        }

        @Override
        public void setFastForward(boolean fast) {
            // A repetition always runs at full speed.
        }
    }

    public LessonPlayer(Lesson lesson, long seed, Simulator simulator) {
        this.lesson = lesson;
        this.seed = seed;
        this.simulator = simulator;
    }

    /** Forms the ring, which takes some simulated seconds, and starts the first page. */
    public void begin() {
        simulator.restart(this::formRing);
    }

    private void formRing(World world) {
        auction = null;
        cluster = new LessonCluster(world, seed, diagrams);
        firstPage = page;
        inputs.clear();
        note(LessonPlayer::formRing);
        world.network().afterStep(this::afterStep);
        List<Uid> ring = lesson.pages().get(page).ring();
        if (!ring.isEmpty()) {
            // Nodes take their places in the order in which they join.
            for (Uid uid : ring) {
                world.startNode(uid);
                world.runUntil(world::isSettled, STEP_MS_MAX);
            }
        } else if (lesson.uids().isEmpty()) {
            cluster.startNodes(lesson.nodes());
        } else {
            lesson.uids().forEach(world::startNode);
        }
        world.runUntil(world::isSettled, STEP_MS_MAX);
        world.run(SETTLE_MS);
        cluster.asked();
        advance();
    }

    private void note(BiConsumer<LessonPlayer, World> action) {
        inputs.add(new Input(cluster.world().network().position(), action));
    }

    /**
     * Returns work that brings a new simulation with the same seed to the present state, and ends the lesson there.
     *
     * @param onSolved runs on that simulation's thread when the lesson's goal is reached there
     */
    public Consumer<World> repetition(Runnable onSolved) {
        List<Input> recorded = List.copyOf(inputs);
        RunPosition end = cluster.world().network().position();
        int from = firstPage;
        return world -> {
            LessonPlayer copy = new LessonPlayer(lesson, seed, new Unpaced());
            copy.page = from;
            for (Input input : recorded) {
                world.network().runTo(input.position());
                input.action().accept(copy, world);
            }
            world.network().runTo(end);
            copy.state = State.READING;
            copy.diagrams.hide();
            lesson.goal().ifPresent(goal -> GoalWatch.start(goal, copy.cluster, onSolved));
        };
    }

    public LessonView view() {
        return view;
    }

    /** Returns the lesson's auction, if it has one. */
    public Optional<LessonAuction> auction() {
        return Optional.ofNullable(auction);
    }

    /** Returns the feed's time from which the ring is to play the first join, if the lesson asks for that. */
    public OptionalLong joinWantedSinceMs() {
        return diagrams.joinWantedSinceMs();
    }

    /** Returns the nodes that are cut off from the others. */
    public Set<Uid> cutOff() {
        return cutOff;
    }

    /** Returns the predictions whose outcomes are known. */
    public List<Prediction> predictions() {
        return predictions;
    }

    // ---------------------------------------------------------------- the student's input

    /** Records a prediction. The call is ignored unless a question is open and allows this choice. */
    public void predict(Choice choice) {
        if (state == State.ASKING && (choices.isEmpty() || choices.contains(choice))) {
            note((copy, world) -> copy.predict(choice));
            pending.add(new Pending(question, questionText, choice));
            choices = List.of();
            cluster.asked();
            advance();
        }
    }

    /** Advances to the next page. */
    public void next() {
        if (state == State.READING && page < lesson.pages().size() - 1) {
            page++;
            part = 0;
            lines.clear();
            right = null;
            if (lesson.pages().get(page).ring().isEmpty()) {
                note((copy, world) -> copy.next());
                advance();
            } else {
                state = State.PREPARING;
                diagrams.hide();
                publish();
                begin();
            }
        }
    }

    // ---------------------------------------------------------------- playback

    private void afterStep() {
        if (state != State.PLAYING) {
            return;
        }
        long before = doneMs;
        boolean drawn = diagrams.record();
        cluster.auction()
                .ifPresent(state -> auction = new LessonAuction(
                        cluster.auctionId(),
                        cluster.world().settings().items().get(0).title(),
                        state.standing().priceCents(),
                        state.standing().bids()));
        if (isStepOver()) {
            advance();
        } else if (drawn || doneMs != before) {
            publish();
        }
    }

    private boolean isStepOver() {
        long now = cluster.world().nowMs();
        if (doneMs < 0) {
            boolean done = step.action().isDone(cluster, stepMs);
            if (!done && (now < stepMs + STEP_MS_MAX || !step.action().canTimeOut())) {
                return false;
            }
            doneMs = now;
            end(step);
            if (!done) {
                lines.add(Line.of(Kind.TROUBLE, "That did not happen within a minute. The lesson continues."));
            }
        }
        return isFollowedByStep()
                || !step.action().settles()
                || now >= doneMs + SETTLE_MS && (cluster.isQuiet() || now >= doneMs + SETTLE_MS_MAX);
    }

    /**
     * Returns whether another step follows. After the last step, the simulation runs on until the ring shows the
     * result.
     */
    private boolean isFollowedByStep() {
        List<Part> parts = lesson.pages().get(page).parts();
        return part < parts.size() && parts.get(part) instanceof Step;
    }

    /** Processes the page's parts until it has to wait for the simulation or for the student. */
    private void advance() {
        Page now = lesson.pages().get(page);
        state = State.READING;
        while (state == State.READING && part < now.parts().size()) {
            Part next = now.parts().get(part++);
            boolean sharesSteps =
                    next instanceof Question && part > 1 && now.parts().get(part - 2) instanceof Question;
            if (!(next instanceof Step) && !sharesSteps) {
                checkPredictions();
            }
            show(next);
        }
        if (state == State.READING) {
            checkPredictions();
        }
        simulator.setFastForward(state == State.PLAYING && step.action().canFastForward());
        publish();
    }

    private void show(Part next) {
        if (next instanceof Text text) {
            if (text.when() == When.ALWAYS || right != null && right == (text.when() == When.RIGHT)) {
                lines.add(Line.of(Kind.TEXT, Placeholder.fill(text.text(), cluster)));
            }
        } else if (next instanceof Lesson.Term term) {
            lines.add(Line.of(Kind.TERM, Placeholder.fill(term.text(), cluster)));
        } else if (next instanceof Question asked) {
            question = asked;
            choices = asked.measure().kind() == Measure.Kind.NODE
                    ? asked.measure().nodes(cluster)
                    : asked.choices();
            questionText = Placeholder.fill(asked.text(), cluster);
            lines.add(Line.of(Kind.QUESTION, questionText));
            state = State.ASKING;
        } else if (next instanceof Step begun) {
            step = begun;
            stepMs = cluster.world().nowMs();
            String sentence = begun.action().begin(cluster);
            if (!sentence.isEmpty()) {
                lines.add(Line.of(Kind.STEP, sentence));
            }
            diagrams.record();
            doneMs = -1;
            state = isStepOver() ? State.READING : State.PLAYING;
        } else if (next instanceof Quote quote) {
            quote(quote);
        }
    }

    private void end(Step done) {
        String outcome = done.action().outcome(cluster);
        if (!outcome.isEmpty()) {
            lines.add(new Line(Kind.OUTCOME, outcome + ".", diagrams.frames().size()));
        }
    }

    /** Compares the pending predictions with the measured outcomes. They count as right only if all are. */
    private void checkPredictions() {
        if (!pending.isEmpty()) {
            right = true;
            pending.forEach(each -> right &= check(each));
            pending.clear();
        }
    }

    private boolean check(Pending prediction) {
        Measure measure = prediction.question().measure();
        Measured measured = measure.in(cluster);
        String predicted = prediction.choice().text();
        boolean matches = prediction.choice().matches(measured.value());
        lines.add(Line.of(
                matches ? Kind.RIGHT : Kind.WRONG,
                "You predicted: " + predicted + (matches ? ". That is correct." : ". The outcome was different.")
                        + (measure.kind() == Measure.Kind.TRUTH ? "" : " It was " + measured.text() + ".")));
        Prediction made = new Prediction(
                lesson.pages().get(page).title(),
                prediction.text(),
                predicted,
                outcome(prediction.question(), measured),
                matches);
        predictions = Stream.concat(predictions.stream(), Stream.of(made)).toList();
        return matches;
    }

    /** A yes or no is given in the words of its choice, because the question may be phrased the other way round. */
    private static String outcome(Question question, Measured measured) {
        return question.choices().stream()
                .filter(choice -> question.measure().kind() == Measure.Kind.TRUTH && choice.matches(measured.value()))
                .map(Choice::text)
                .findFirst()
                .orElse(measured.text());
    }

    private void quote(Quote quote) {
        Map<Uid, String> names = new HashMap<>();
        for (SimulatedNode node : cluster.world().nodes()) {
            names.put(node.uid(), node.name());
        }
        List<TraceEvent> events = cluster.eventsSinceAsked().stream()
                .filter(event -> quote.kinds().contains(event.kind()))
                .toList();
        for (TraceEvent event : events.subList(0, Math.min(EVENTS_SHOWN_MAX, events.size()))) {
            lines.add(Line.of(
                    Kind.EVENT,
                    String.format(Locale.ROOT, "%.3f s  ", (event.atMs() - cluster.askedMs()) / MS_PER_S)
                            + Sentences.of(event, names)));
        }
        if (events.size() > EVENTS_SHOWN_MAX) {
            lines.add(Line.of(Kind.EVENT, "and " + (events.size() - EVENTS_SHOWN_MAX) + " more"));
        }
    }

    private void publish() {
        cutOff = cluster.cutOffUids();
        view = new LessonView(
                page,
                lesson.pages().size(),
                lesson.pages().get(page).title(),
                lines,
                choices,
                state,
                diagrams.frames());
        applyPause();
    }

    /** Tells the simulator whether the lesson needs simulated time to pass. */
    public void applyPause() {
        simulator.setPaused(state != State.PLAYING);
    }

    /** Returns the nodes that the lesson has switched off, and when. Any thread may call this once the ring exists. */
    public Map<Uid, Long> offSinceMs() {
        return cluster.offSinceMs();
    }
}
