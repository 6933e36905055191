package org.gavel.desktop.screens.sale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.gavel.node.catalogue.lots.Lot;
import org.gavel.node.catalogue.lots.Meaning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportModelTest {
    private final Deque<Runnable> background = new ArrayDeque<>();
    private final ImportModel model = new ImportModel(background::add, Runnable::run, () -> {});

    @TempDir
    Path folder;

    private void open(String name, String text) throws IOException {
        model.open(Files.writeString(folder.resolve(name), text));
    }

    /** Finishes the readings, the newest first. */
    private void finish() {
        while (!background.isEmpty()) {
            background.removeLast().run();
        }
    }

    private Lot firstLot() {
        return model.list().orElseThrow().lots().get(0);
    }

    @Test
    void shouldKeepTheFileThatWasChosenLastEvenIfAnEarlierOneTakesLonger() throws IOException {
        open("old.csv", "lot,title\n1,Lamp\n");
        open("new.csv", "lot,title\n1,Vase\n");
        finish();
        assertThat(firstLot().title()).isEqualTo("Vase");
    }

    @Test
    void shouldMoveAMeaningToTheChosenColumnAndOfferNoListMeanwhile() throws IOException {
        open("list.csv", "lot,title,start price,last year\n1,Lamp,20,35\n");
        finish();
        assertThat(model.notes()).contains("Columns left out: last year");
        model.assign(model.reading().columns().get(3), Meaning.START_PRICE);
        assertThat(model.list()).isEmpty();
        finish();
        assertThat(firstLot().startPriceCents()).isEqualTo(3_500);
        assertThat(model.notes()).contains("Columns left out: start price");
    }

    @Test
    void shouldAdviseTheMenusInsteadOfOptions() throws IOException {
        open("list.csv", "lot,title,Zone\n1,Lamp,20\n2,Vase,35\n");
        finish();
        assertThat(String.join("\n", model.notes())).contains("choose 'start price' for 'Zone'");
        open("list.csv", "lot,title,start price,fixed price\n1,Lamp,20,\n2,Ticket,,5\n3,Vase,20,35\n");
        finish();
        model.assign(model.reading().columns().get(3), Meaning.FIXED_PRICE);
        finish();
        assertThat(String.join("\n", model.errors()))
                .contains("choose 'ignore' for 'fixed price'")
                .doesNotContain("--");
    }

    @Test
    void shouldLocateAMistakeAtItsCell() throws IOException {
        open("list.csv", "lot,title,start price\n1,Lamp,20\n2,Vase,abc\n");
        finish();
        assertThat(model.list()).isEmpty();
        assertThat(model.mistakeAt(3, "C").orElseThrow()).contains("abc");
        assertThat(model.mistakeAt(3, "B")).isEmpty();
        assertThat(model.mistakeAt(2, "C")).isEmpty();
    }

    @Test
    void shouldOfferNoListUntilACloseReadingIsConfirmed() throws IOException {
        open("list.csv", "lot,title,start price,opening bid\n1,Lamp,20,35\n");
        finish();
        assertThat(model.list()).isEmpty();
        assertThat(model.errors()).isEmpty();
        assertThat(model.askedLetters()).containsExactlyInAnyOrder("C", "D");
        model.confirm();
        finish();
        assertThat(model.question()).isEmpty();
        assertThat(firstLot().title()).isEqualTo("Lamp");
    }
}
