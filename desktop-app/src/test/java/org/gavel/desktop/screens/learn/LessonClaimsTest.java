package org.gavel.desktop.screens.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gavel.desktop.model.NodeView;
import org.gavel.desktop.model.election.Stage;
import org.gavel.desktop.model.faults.Split;
import org.gavel.desktop.model.story.Story;
import org.gavel.desktop.screens.learn.PlayedLesson.Page;
import org.gavel.desktop.screens.learn.lesson.Diagram;
import org.gavel.desktop.screens.learn.lesson.Diagram.Cell;
import org.gavel.desktop.screens.learn.lesson.Diagram.Lane;
import org.gavel.desktop.screens.learn.lesson.Diagram.Row;
import org.gavel.desktop.screens.learn.lesson.Diagram.Tone;
import org.gavel.desktop.screens.learn.lesson.LessonLibrary;
import org.gavel.desktop.ui.RoleMark.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what each built-in lesson says with its ring and its diagram. A lesson is played until every outcome that it
 * can have has occurred. {@code -Dgavel.seeds=100} plays it at least 100 times.
 */
@Tag("release")
class LessonClaimsTest {
    private static final int SEEDS_MIN = Integer.getInteger("gavel.seeds", 2);
    private static final int SEEDS_MAX = Math.max(SEEDS_MIN, 20);
    private static final Map<String, Set<String>> OUTCOMES = Map.of("13", Set.of("Ada", "Ben"));

    private final Set<String> outcomes = new HashSet<>();

    static List<String> lessons() {
        return LessonLibrary.names();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void shouldDrawWhatTheTextClaims(String name) {
        String number = name.substring(0, 2);
        Set<String> possible = OUTCOMES.getOrDefault(number, Set.of());
        for (int seed = 1; seed <= SEEDS_MIN || seed <= SEEDS_MAX && !outcomes.containsAll(possible); seed++) {
            try {
                check(number, new PlayedLesson(LessonLibrary.builtIn(name), seed));
            } catch (AssertionError e) {
                throw new AssertionError(name + " with seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(outcomes).isEqualTo(possible);
    }

    private void check(String number, PlayedLesson lesson) {
        switch (number) {
            case "01" -> highestIdWins(lesson);
            case "02" -> bestAndWorstCase(lesson);
            case "03" -> highestSurvivorWins(lesson.page(2), 2);
            case "04" -> twoManagers(lesson);
            case "05" -> oldManagerReturns(lesson);
            case "06" -> frozenAuctioneerIsReplaced(lesson);
            case "07" -> bidNeedsTwoAcceptors(lesson);
            case "08" -> winnerCopiesTheBid(lesson);
            case "09" -> bidCountsOnce(lesson);
            case "10" -> oneNodeWaits(lesson);
            case "11" -> broadcastFindsTheManager(lesson.page(2));
            case "12" -> {
                laterBidsAreHeldBack(lesson.page(2));
                successorCompletesTheMulticast(lesson.page(4));
            }
            case "13" -> firstArrivalWins(lesson.page(2));
            case "14", "15", "16" ->
                assertThat(lesson.page(1).drawnAs(Kind.FOLLOWER)).hasSize(3);
            default -> throw new AssertionError("a new lesson needs a check of its claims");
        }
    }

    // ---------------------------------------------------------------- claims about the ring

    private static void highestIdWins(PlayedLesson lesson) {
        assertThat(lesson.page(1).text())
                .contains("Here it is " + only(lesson.page(1), Kind.MANAGER).name());
        Page page = lesson.page(2);
        highestSurvivorWins(page, 1);
        assertThat(page.text())
                .contains(
                        "discarded 3 tokens",
                        "token of " + only(page, Kind.MANAGER).name());
    }

    private static void highestSurvivorWins(Page page, int crashes) {
        NodeView manager = only(page, Kind.MANAGER);
        assertThat(page.text()).contains(verdict(manager));
        assertThat(page.drawnAs(Kind.IDLE)).isNotEmpty().allMatch(node -> isBelow(node, manager));
        assertThat(page.drawnAs(Kind.CRASHED)).hasSize(crashes).allMatch(node -> page.text()
                .contains(node.name() + " crashed."));
    }

    private static void bestAndWorstCase(PlayedLesson lesson) {
        assertThat(idsAfterTheFirstManager(lesson.page(2))).containsExactly("1000", "2000", "3000", "4000", "5000");
        assertThat(idsAfterTheFirstManager(lesson.page(3))).containsExactly("5000", "4000", "3000", "2000", "1000");
        assertThat(lesson.page(2).text()).contains("It was 9 token messages");
        assertThat(lesson.page(3).text()).contains("It was 15 token messages");
        assertThat(lesson.page(3).diagram().tables())
                .extracting(table ->
                        table.rows().stream().map(row -> row.cells().size()).toList())
                .containsExactly(List.of(1, 1, 1, 1, 5), List.of(1, 2, 3, 4, 5));
    }

    private static List<String> idsAfterTheFirstManager(Page page) {
        List<String> ids = page.ring().nodes().stream().map(NodeView::shortUid).toList();
        int first = ids.indexOf("f000");
        return Stream.concat(ids.subList(first + 1, ids.size()).stream(), ids.subList(0, first).stream())
                .toList();
    }

    private static void twoManagers(PlayedLesson lesson) {
        Page page = lesson.page(2);
        NodeView old = only(lesson.page(1), Kind.MANAGER);
        NodeView elected = page.ring().nodes().stream()
                .filter(node -> page.partition().separates(node.uid(), old.uid()))
                .max(Comparator.comparing(NodeView::uid))
                .orElseThrow();
        assertThat(page.text()).contains(verdict(elected), "two managers");
        assertThat(page.drawnAs(Kind.MANAGER))
                .extracting(NodeView::name)
                .containsExactlyInAnyOrder(old.name(), elected.name());
        assertThat(page.drawnAs(Kind.IDLE)).hasSize(3);
        Diagram views = page.diagram();
        assertThat(rows(views, 0)).hasSize(3).allMatch(row -> row.cells().size() == 3);
        assertThat(rows(views, 1))
                .hasSize(2)
                .allMatch(row -> row.cells().size() == 5)
                .anyMatch(row -> row.name().equals(old.name()) && row.note().equals("no quorum"));
        assertThat(areas(page)).as("each side has its own area").isEqualTo(2);
    }

    private static int areas(Page page) {
        return Split.of(page.ring(), page.partition())
                .map(split -> split.sides().size())
                .orElse(0);
    }

    private static void oldManagerReturns(PlayedLesson lesson) {
        assertThat(lesson.page(1).drawnAs(Kind.MANAGER))
                .hasSize(2)
                .anyMatch(node -> lesson.page(1).text().contains("have elected " + node.name()));
        assertThat(areas(lesson.page(1))).isEqualTo(2);
        highestSurvivorWins(lesson.page(2), 0);
        assertThat(lesson.page(2).drawnAs(Kind.IDLE)).hasSize(4);
        assertThat(areas(lesson.page(2))).isZero();
    }

    private static void frozenAuctioneerIsReplaced(PlayedLesson lesson) {
        String old = only(lesson.page(1), Kind.AUCTIONEER).name();
        assertThat(lesson.page(1).text()).contains(old + " is its auctioneer");
        NodeView successor = only(lesson.page(2), Kind.AUCTIONEER);
        assertThat(successor.name()).isNotEqualTo(old);
        assertThat(lesson.page(2).text()).contains(old + " froze", verdict(successor));
    }

    private static void oneNodeWaits(PlayedLesson lesson) {
        assertThat(lesson.predictions().get(0).outcome()).isEqualTo("No, it waits for the others");
        assertThat(lesson.page(2).drawnAs(Kind.AUCTIONEER)).noneMatch(node -> node.beat() > 0);
        assertThat(lesson.page(2).ring().nodes())
                .filteredOn(node -> node.beat() > 0)
                .hasSize(1);
        assertThat(lesson.page(3).drawnAs(Kind.AUCTIONEER)).hasSize(1);
        assertThat(lesson.page(3).text()).contains("The price is 140.00, and Ada is winning");
    }

    // ---------------------------------------------------------------- claims about the logs

    private static void bidNeedsTwoAcceptors(PlayedLesson lesson) {
        assertThat(lesson.predictions().get(0).outcome()).isEqualTo("No, she has to wait");
        assertThat(rows(lesson.page(2).diagram(), 0))
                .filteredOn(row -> row.cells().equals(List.of(new Cell("Ada 120.00", Tone.WAITING))))
                .extracting(Row::note)
                .containsExactly("auctioneer", "voter");
        assertThat(lesson.page(3).text()).contains("The price is 120.00, and Ada is winning");
        assertThat(auctioneersLog(lesson.page(3))).containsExactly(new Cell("Ada 120.00", Tone.DONE));
    }

    private static void winnerCopiesTheBid(PlayedLesson lesson) {
        String winner = only(lesson.page(3), Kind.AUCTIONEER).name();
        assertThat(lesson.page(2).text()).contains("Look at the log of " + winner);
        assertThat(rows(lesson.page(2).diagram(), 0))
                .filteredOn(row -> row.cells().contains(new Cell("missing", Tone.MISSING)))
                .extracting(Row::name)
                .containsExactly(winner);
        assertThat(lesson.page(3).text()).contains(winner + " copied the bid");
        assertThat(lesson.page(3).captions())
                .containsSubsequence("Its own log lacks Ben's bid", winner + " copies Ben's bid", "takes over");
        assertThat(auctioneersLog(lesson.page(3))).contains(new Cell("Ben 130.00", Tone.DONE));
    }

    private static void bidCountsOnce(PlayedLesson lesson) {
        assertThat(lesson.page(2).text()).contains("It was 1 bid");
        assertThat(auctioneersLog(lesson.page(2))).containsExactly(new Cell("Ada 150.00", Tone.DONE));
    }

    private static List<Cell> auctioneersLog(Page page) {
        List<Row> auctioneers = rows(page.diagram(), 0).stream()
                .filter(row -> row.note().equals("auctioneer"))
                .toList();
        assertThat(auctioneers)
                .extracting(Row::name)
                .containsExactly(only(page, Kind.AUCTIONEER).name());
        return auctioneers.get(0).cells();
    }

    // ---------------------------------------------------------------- claims about messages

    private void broadcastFindsTheManager(Page page) {
        NodeView manager = only(page, Kind.MANAGER);
        assertThat(page.text()).contains(verdict(manager), "delta takes the last place");
        Story join = page.stories().stream()
                .filter(story -> story.summary().headline().equals("delta joined the ring"))
                .findFirst()
                .orElseThrow();
        assertThat(join.stages()).containsSubsequence(Stage.HELLO, Stage.ANSWERS, Stage.JOIN_REQUEST, Stage.LOG);
        assertThat(join.steps())
                .extracting(step -> step.caption().headline())
                .contains("delta asks the manager, " + manager.name() + ", to admit it");
        assertThat(page.ring().nodes())
                .hasSize(4)
                .allMatch(node -> node.status().view().equals(page.ring().viewId()));
    }

    private static void laterBidsAreHeldBack(Page page) {
        assertThat(page.captions()).containsSubsequence("to Ben is lost", "Ben holds back", "again", "Ben delivers");
        assertThat(page.view().diagrams())
                .allMatch(frame -> rows(frame, 0).get(1).cells().isEmpty(), "Cleo does not wait")
                .anySatisfy(frame -> {
                    assertThat(rows(frame, 0).get(0).cells()).hasSize(2);
                    assertThat(rows(frame, 1).get(0).cells()).isEmpty();
                });
        assertThat(rows(page.diagram(), 0)).allMatch(row -> row.cells().isEmpty());
        assertThat(rows(page.diagram(), 1)).allSatisfy(row -> assertThat(row.cells())
                .extracting(cell -> cell.text().split(" ")[2])
                .containsExactly("100.00", "110.00", "120.00"));
    }

    private static void successorCompletesTheMulticast(Page page) {
        String crashed = only(page, Kind.CRASHED).name();
        String successor = only(page, Kind.AUCTIONEER).name();
        assertThat(page.text()).contains(crashed + " crashed.", "the next one, " + successor);
        assertThat(page.diagram().lanes()).contains(new Lane(crashed, "crashed"), new Lane(successor, "auctioneer"));
        assertThat(page.diagram().arrows())
                .filteredOn(arrow -> arrow.to().contains("Ben"))
                .extracting(arrow -> arrow.from().get(0) + " " + arrow.lostFor())
                .containsExactly(crashed + " [Ben]", successor + " []");
        assertThat(page.view().diagrams()).anySatisfy(frame -> {
            assertThat(frame.caption()).startsWith(crashed + " crashes");
            assertThat(rows(frame, 1)).extracting(row -> row.cells().size()).containsExactly(0, 1);
        });
        assertThat(rows(page.diagram(), 1)).allMatch(row -> row.cells().size() == 1);
    }

    private void firstArrivalWins(Page page) {
        String first = page.diagram().arrows().get(0).from().get(0);
        assertThat(page.text()).contains("The bid from " + first + " reached the auctioneer first");
        List<Cell> order = rows(page.diagram(), 0).get(0).cells();
        assertThat(rows(page.diagram(), 0)).hasSize(3).allMatch(row -> row.cells()
                .equals(order));
        assertThat(order).extracting(Cell::tone).containsExactly(Tone.DONE, Tone.REJECTED);
        assertThat(order.get(0).text()).contains(first);
        outcomes.add(first);
    }

    private static List<Row> rows(Diagram diagram, int table) {
        return diagram.tables().get(table).rows();
    }

    private static NodeView only(Page page, Kind kind) {
        assertThat(page.drawnAs(kind))
                .as(kind.word())
                .extracting(NodeView::name)
                .hasSize(1);
        return page.drawnAs(kind).get(0);
    }

    private static boolean isBelow(NodeView node, NodeView other) {
        return node.uid().compareTo(other.uid()) < 0;
    }

    private static String verdict(NodeView node) {
        return "It was " + node.name() + " (" + node.shortUid() + ")";
    }
}
