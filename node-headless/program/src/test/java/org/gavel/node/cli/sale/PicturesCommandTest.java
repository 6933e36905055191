package org.gavel.node.cli.sale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gavel.node.pictures.TestPictures.photo;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gavel.node.cli.Program;
import org.gavel.node.cli.SimulatedHouse;
import org.gavel.node.client.AuctionHouse;
import org.gavel.node.options.ExitCode;
import org.gavel.node.pictures.PictureClient;
import org.gavel.node.pictures.PictureSize;
import org.gavel.node.pictures.TestPictures;
import org.gavel.node.web.pictures.PictureNode;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.web.WebDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives pictures to a simulated cluster whose web nodes have real ports. A web node asks the cluster only while the
 * command waits for its answer, so one thread at a time runs the simulation.
 */
class PicturesCommandTest {
    private final Program program = new Program();
    private final List<PictureNode> nodes = new ArrayList<>();
    private AuctionHouse house;
    private Path photos;

    @TempDir
    Path folder;

    @BeforeEach
    void startTheCluster() throws IOException {
        SimulatedHouse cluster = new SimulatedHouse(5);
        program.opener = options -> {
            house = house == null ? cluster.open(options) : house;
            return cluster.open(options);
        };
        run("status");
        photos = Files.createDirectory(folder.resolve("photos"));
        Files.writeString(
                folder.resolve("list.csv"), "lot,title,start price,photo\n1,Vase,5,\n2,Lamp,5,lamp.jpg\n3,Chair,5,\n");
    }

    @AfterEach
    void stopTheWebNodes() {
        nodes.forEach(PictureNode::close);
    }

    private PictureNode startWebNode() throws IOException {
        PictureNode node = new PictureNode(folder.resolve("node-" + nodes.size()), house, () -> WebDirectory.EMPTY);
        Uid uid = Uid.parseHex(house.status().join().nodes().get(nodes.size()).uid());
        house.announceWebAddress(uid, node.url()).join();
        nodes.add(node);
        return node;
    }

    private int run(Object... words) {
        program.out.clear();
        program.err.clear();
        return program.run(Stream.concat(Stream.of(words).map(String::valueOf), Stream.of("--as", "clara"))
                .toArray(String[]::new));
    }

    private int sell(Object... options) {
        Stream<Object> words = Stream.of("sell", folder.resolve("list.csv"), "--way", "silent", "--each", "2h");
        return run(Stream.concat(words, Stream.of(options)).toArray());
    }

    private Map<String, String> recorded(String subject) {
        return house.currentWebDirectory().join().pictures(subject);
    }

    private int servedWidth(PictureNode node, String subject, String lot) throws IOException {
        var picture = new PictureClient().download(node.url(), recorded(subject).get(lot));
        return TestPictures.decode(picture.orElseThrow().jpeg(PictureSize.LARGE))
                .getWidth();
    }

    @Test
    void shouldPublishTheUsableFilesToEveryWebNodeAndExplainTheOthers() throws IOException {
        startWebNode();
        startWebNode();
        photo(photos.resolve("1.jpg"), 41);
        photo(photos.resolve("Lamp.JPG"), 42);
        photo(photos.resolve("IMG_77.jpg"), 43);
        Files.writeString(photos.resolve("3.heic"), "....ftypheic");

        assertThat(sell("--pictures", photos)).isZero();

        assertThat(program.out).contains("sale-1: 2 of 3 lots have a picture (2 added); none for lot 3");
        assertThat(String.join("\n", program.err)).contains("3.heic: Gavel cannot read HEIC", "IMG_77.jpg: no lot");
        for (PictureNode node : nodes) {
            assertThat(servedWidth(node, "sale-1", "1")).isEqualTo(41);
            assertThat(servedWidth(node, "sale-1", "2")).isEqualTo(42);
        }
    }

    @Test
    void shouldGiveAnEditedLotItsPhotoAndDeleteItWithTheLot() throws IOException {
        PictureNode node = startWebNode();
        Path quilt = photo(folder.resolve("any.jpg"), 41);
        photo(photos.resolve("chair.jpg"), 42);
        sell("--prepare", "--pictures", photos);

        assertThat(run("event", "lot", "sale-1", "--title", "Quilt", "--start-price", 5, "--photo", quilt))
                .isZero();
        assertThat(servedWidth(node, "sale-1", "4")).isEqualTo(41);
        assertThat(run("event", "lot", "sale-1", "--lot", 1, "--photo", folder.resolve("list.csv")))
                .isEqualTo(ExitCode.USAGE);
        assertThat(run("event", "lot", "sale-1", "--lot", 4, "--remove")).isZero();

        assertThat(recorded("sale-1")).containsOnlyKeys("3");
    }

    @Test
    void shouldUploadOnlyWhatANodeLacks() throws IOException {
        startWebNode();
        photo(photos.resolve("1.jpg"), 41);
        photo(photos.resolve("2.jpg"), 42);
        sell("--pictures", photos);
        photo(photos.resolve("2.jpg"), 52);
        PictureNode late = startWebNode();

        assertThat(run("pictures", "sale-1", photos, "--json")).isZero();

        JsonObject report = JsonParser.parseString(program.out.get(0)).getAsJsonObject();
        assertThat(Stream.of("added", "replaced", "unchanged", "uploads")
                        .map(field -> report.get(field).getAsInt()))
                .containsExactly(0, 1, 1, 3);
        assertThat(servedWidth(late, "sale-1", "1")).isEqualTo(41);
        assertThat(servedWidth(nodes.get(0), "sale-1", "2")).isEqualTo(52);
    }

    @Test
    void shouldPublishMoreFilesThanOneBatchWithLateLots() throws IOException {
        PictureNode node = startWebNode();
        sell();
        StringBuilder list = new StringBuilder("lot,title,start price\n");
        for (int lot = 4; lot <= 22; lot++) {
            list.append(lot).append(",Jar,5\n");
            photo(photos.resolve(lot + ".jpg"), 40 + lot);
        }
        Path late = Files.writeString(folder.resolve("late.csv"), list);

        assertThat(run("sell", late, "--into", "sale-1", "--pictures", photos)).isZero();

        assertThat(recorded("sale-1")).hasSize(19);
        assertThat(servedWidth(node, "sale-1", "22")).isEqualTo(62);
    }

    @Test
    void shouldSetAndRemoveThePictureOfOneLot() throws IOException {
        startWebNode();
        sell();
        Path file = photo(photos.resolve("any.jpg"), 41);
        assertThat(run("pictures", "sale-1", file)).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err.get(0)).contains("--lot");
        assertThat(run("pictures", "sale-1", file, "--lot", 9)).isEqualTo(ExitCode.REFUSED);
        run("pictures", "sale-1", file, "--lot", 1);
        run("pictures", "sale-1", file, "--lot", 3);

        assertThat(run("pictures", "sale-1", "--remove", "--lot", 1)).isZero();
        assertThat(recorded("sale-1")).containsOnlyKeys("3");

        assertThat(run("pictures", "sale-1", "--remove")).isZero();
        assertThat(program.out).containsExactly("sale-1: 0 of 3 lots have a picture (1 removed)");
        assertThat(recorded("sale-1")).isEmpty();
    }

    @Test
    void shouldGiveAnItemAndItsAuctionTheSamePicture() throws IOException {
        PictureNode node = startWebNode();
        String item = house.list().join().items().get(0).id();
        assertThat(run("pictures", item, photo(photos.resolve("any.jpg"), 41))).isZero();
        assertThat(run("start", item)).isZero();
        String auction = house.list().join().auctions().get(0).auctionId();

        photo(photos.resolve(item + ".jpg"), 42);
        assertThat(run("pictures", auction, photos)).isZero();

        assertThat(program.out).containsExactly(item + " has a picture (1 replaced)");
        assertThat(program.err).isEmpty();
        assertThat(servedWidth(node, item, "1")).isEqualTo(42);
    }

    @Test
    void shouldStartNoSaleWhosePicturesHaveNowhereToGo() throws IOException {
        assertThat(sell("--pictures", photos)).isEqualTo(ExitCode.USAGE);
        assertThat(program.err.get(0)).contains("holds no pictures");
        photo(photos.resolve("1.jpg"), 41);
        assertThat(sell("--pictures", photos)).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err.get(0)).contains("none is running", "--web");
        startWebNode().close();
        assertThat(sell("--pictures", photos)).isEqualTo(ExitCode.REFUSED);
        assertThat(program.err.get(0)).contains("none answers", nodes.get(0).url());

        assertThat(house.list().join().auctions()).isEmpty();
    }

    @Test
    void shouldOpenTheSaleWhenItsUploadFailsAndGoOnWhileOneNodeWorks() throws IOException {
        Files.createFile(folder.resolve("node-0"));
        PictureNode broken = startWebNode();
        photo(photos.resolve("1.jpg"), 41);
        assertThat(sell("--pictures", photos)).isZero();
        assertThat(String.join("\n", program.err)).contains("'pictures sale-1 FOLDER' adds them", "507");
        assertThat(house.sale("sale-1").join().phase().word()).isEqualTo("running");

        PictureNode working = startWebNode();
        assertThat(run("pictures", "sale-1", photos)).isZero();
        assertThat(String.join("\n", program.err)).contains("the upload to " + broken.url() + " failed");
        assertThat(servedWidth(working, "sale-1", "1")).isEqualTo(41);
    }

    @Test
    void shouldFailAndKeepTheOldPictureIfNoFileIsUsable() throws IOException {
        PictureNode node = startWebNode();
        photo(photos.resolve("1.jpg"), 41);
        sell("--pictures", photos);
        Files.writeString(photos.resolve("1.jpg"), "");

        assertThat(run("pictures", "sale-1", photos)).isEqualTo(ExitCode.USAGE);

        assertThat(program.err.get(0)).startsWith("1.jpg: the file is empty");
        assertThat(servedWidth(node, "sale-1", "1")).isEqualTo(41);
    }
}
