package org.gavel.desktop.screens.sale.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.gavel.node.lists.ListQuestion;
import org.gavel.node.lists.LoneTitles;
import org.gavel.node.lists.Lot;
import org.gavel.node.lists.Meaning;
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
    void shouldOfferNoListUntilEachColumnOfUnknownAmountsIsChosen() throws IOException {
        open("list.csv", "lot,title,start price,Reserv,Zone\n1,Lamp,20,500,7\n");
        finish();
        assertThat(model.askedLetters()).containsExactly("D", "E");
        model.assign(model.reading().columns().get(3), Meaning.RESERVE);
        finish();
        assertThat(model.list()).isEmpty();
        assertThat(model.askedLetters()).containsExactly("E");
        model.confirm();
        finish();
        assertThat(firstLot().reserveCents()).isEqualTo(50_000);
    }

    @Test
    void shouldLetTheUserSayWhatALoneTitleIs() throws IOException {
        open("list.csv", "title,donor,start price\nKitchen,,\nPan,Ann,5\nPot,Ben,6\n");
        finish();
        assertThat(model.asksAbout(ListQuestion.Topic.LONE_TITLES)).isTrue();
        model.choose(LoneTitles.HEADINGS);
        finish();
        assertThat(firstLot().title()).isEqualTo("Pan");
    }

    @Test
    void shouldKeepAChosenEncodingThroughOtherChoices() throws IOException {
        Charset turkish = Charset.forName("windows-1254");
        model.open(Files.writeString(folder.resolve("list.csv"), "lot;title;start price\n1;Bakır tepsi;5\n", turkish));
        finish();
        assertThat(model.notes().get(0)).contains("Bakýr", "choose another encoding");
        model.chooseEncoding(turkish);
        model.chooseDecimalMark(',');
        finish();
        assertThat(firstLot().title()).isEqualTo("Bakır tepsi");
        assertThat(model.encoding()).contains(turkish);
    }

    @Test
    void shouldAdviseTheMenusInsteadOfOptions() throws IOException {
        open("list.csv", "lot,title,Zone\n1,Lamp,20\n2,Vase,35\n");
        finish();
        assertThat(model.question().orElseThrow()).contains("'Zone'").doesNotContain("--");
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
