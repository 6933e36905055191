package org.gavel.node.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.gavel.node.pictures.TestPictures.decode;
import static org.gavel.node.pictures.TestPictures.encode;
import static org.gavel.node.pictures.TestPictures.quarters;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files among the resources show {@link TestPictures#quarters}, and were converted with ImageMagick. */
class PictureScalerTest {
    private static final Map<Character, Color> COLOURS =
            Map.of('R', Color.RED, 'G', Color.GREEN, 'B', Color.BLUE, 'K', Color.BLACK, 'W', Color.WHITE);
    private static final String PLACE = "GPS 48.137 N 11.575 E";

    @TempDir
    Path folder;

    private Path file(byte[] content) throws IOException {
        return Files.write(folder.resolve("12.jpg"), content);
    }

    private BufferedImage large(byte[] content) throws Exception {
        return decode(PictureScaler.scale(file(content)).jpeg(PictureSize.LARGE));
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = PictureScalerTest.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    /** Puts an Exif segment before the JFIF segment, as some editors do. */
    private static byte[] withExif(byte[] jpeg, int orientation) {
        ByteBuffer exif = ByteBuffer.allocate(64).put("Exif\0\0MM\0*".getBytes(StandardCharsets.US_ASCII));
        exif.putInt(8).putShort((short) 1);
        exif.putShort((short) 0x112).putShort((short) 3).putInt(1).putInt(orientation << 16);
        exif.putInt(0).put(PLACE.getBytes(StandardCharsets.US_ASCII));
        return withSegment(jpeg, exif);
    }

    private static byte[] withSegment(byte[] jpeg, ByteBuffer exif) {
        return ByteBuffer.allocate(jpeg.length + 4 + exif.capacity())
                .put(jpeg, 0, 2)
                .putShort((short) 0xFFE1)
                .putShort((short) (exif.capacity() + 2))
                .put(exif.array())
                .put(jpeg, 2, jpeg.length - 2)
                .array();
    }

    private static void assertQuarters(BufferedImage image, String expected) {
        for (int quarter = 0; quarter < 4; quarter++) {
            int x = image.getWidth() * (1 + 2 * (quarter % 2)) / 4;
            int y = image.getHeight() * (1 + 2 * (quarter / 2)) / 4;
            assertColour(image.getRGB(x, y), COLOURS.get(expected.charAt(quarter)));
        }
    }

    private static void assertColour(int rgb, Color expected) {
        assertThat(new Color(rgb).getRGBColorComponents(null))
                .containsExactly(expected.getRGBColorComponents(null), within(0.05f));
    }

    @ParameterizedTest
    @CsvSource({"1600,1200,1280,960,320,240", "600,900,600,900,213,320", "1,1,1,1,1,1", "9000,2,1280,1,320,1"})
    void shouldFitBothSizesWithoutEnlarging(int width, int height, int lw, int lh, int sw, int sh) throws Exception {
        StoredPicture picture = PictureScaler.scale(file(encode(quarters(width, height), "jpeg")));
        BufferedImage large = decode(picture.jpeg(PictureSize.LARGE));
        BufferedImage small = decode(picture.jpeg(PictureSize.SMALL));
        assertThat(new int[] {large.getWidth(), large.getHeight(), small.getWidth(), small.getHeight()})
                .containsExactly(lw, lh, sw, sh);
    }

    @ParameterizedTest
    @CsvSource({
        "1,RGBK,96",
        "2,GRKB,96",
        "3,KBGR,96",
        "4,BKRG,96",
        "5,RBGK,64",
        "6,BRKG,64",
        "7,KGBR,64",
        "8,GKRB,64",
        "0,RGBK,96",
        "99,RGBK,96"
    })
    void shouldTurnAPhotoUpright(int orientation, String expected, int width) throws Exception {
        BufferedImage large = large(withExif(encode(quarters(96, 64), "jpeg"), orientation));
        assertThat(large.getWidth()).isEqualTo(width);
        assertQuarters(large, expected);
    }

    /** Returns Exif data that asks for a quarter turn to the right. */
    private static byte[] quarterTurn(String byteOrder, int directoryAt) {
        ByteBuffer exif =
                ByteBuffer.allocate(64).order(byteOrder.equals("II") ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        exif.put(byteOrder.getBytes(StandardCharsets.US_ASCII))
                .putShort((short) 42)
                .putInt(directoryAt);
        exif.position(directoryAt).putShort((short) 1);
        return exif.putShort((short) 0x112)
                .putShort((short) 3)
                .putInt(1)
                .putShort((short) 6)
                .array();
    }

    @ParameterizedTest
    @ValueSource(strings = {"II", "MM"})
    void shouldTurnAJpegWhoseExifDirectoryComesLater(String byteOrder) throws Exception {
        ByteBuffer exif = ByteBuffer.allocate(70)
                .put("Exif\0\0".getBytes(StandardCharsets.US_ASCII))
                .put(quarterTurn(byteOrder, 26));

        assertQuarters(large(withSegment(encode(quarters(96, 64), "jpeg"), exif)), "BRKG");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTurnAPng(boolean exifBeforePixels) throws Exception {
        byte[] png = encode(quarters(96, 64), "png");
        int at = exifBeforePixels ? 33 : png.length - 12; // The chunk follows IHDR, or precedes IEND.
        byte[] chunk = ByteBuffer.allocate(68)
                .put("eXIf".getBytes(StandardCharsets.US_ASCII))
                .put(quarterTurn("MM", 8))
                .array();
        CRC32 checksum = new CRC32();
        checksum.update(chunk);
        ByteBuffer turned = ByteBuffer.allocate(png.length + chunk.length + 8).put(png, 0, at);
        turned.putInt(chunk.length - 4)
                .put(chunk)
                .putInt((int) checksum.getValue())
                .put(png, at, png.length - at);

        assertQuarters(large(turned.array()), "BRKG");
    }

    @Test
    void shouldDropMetadataAndGiveTheSameIdForTheSamePixels() throws Exception {
        byte[] jpeg = encode(quarters(96, 64), "jpeg");
        StoredPicture picture = PictureScaler.scale(file(withExif(jpeg, 1)));
        assertThat(new String(picture.bytes(), StandardCharsets.ISO_8859_1)).doesNotContain("Exif", PLACE);
        assertThat(picture.id()).isEqualTo(PictureScaler.scale(file(jpeg)).id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"png", "gif", "bmp"})
    void shouldReadAFormatByItsContent(String format) throws Exception {
        assertQuarters(large(encode(quarters(96, 64), format)), "RGBK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cmyk.jpg", "progressive.jpg", "16-bit-interlaced.png"})
    void shouldKeepTheColoursOfUnusualFiles(String name) throws Exception {
        assertQuarters(large(resource(name)), "RGBK");
    }

    @Test
    void shouldPutTransparentPartsOnWhite() throws Exception {
        BufferedImage image = new BufferedImage(96, 64, BufferedImage.TYPE_INT_ARGB);
        image.getGraphics().drawImage(quarters(96, 64).getSubimage(0, 0, 96, 32), 0, 0, null);
        assertQuarters(large(encode(image, "png")), "RGWW");
    }

    @ParameterizedTest
    @ValueSource(strings = {"grey.jpg", "grey-with-alpha.png"})
    void shouldNotBrightenGrey(String name) throws Exception {
        assertColour(large(resource(name)).getRGB(8, 8), new Color(100, 100, 100));
    }

    @Test
    void shouldDecodeOnlySomePixelsOfALargePhoto() throws Exception {
        BufferedImage decoded = PictureDecoder.decode(file(encode(quarters(4_400, 3_000), "jpeg")))
                .image();
        assertThat(decoded.getWidth()).isEqualTo(2_200);
        assertQuarters(decoded, "RGBK");
    }

    @Test
    void shouldKeepNoiseWithinTheSizeLimit() throws Exception {
        BufferedImage noise = new BufferedImage(1_280, 1_280, BufferedImage.TYPE_3BYTE_BGR);
        Random random = new Random(1);
        int[] pixels = random.ints(1_280 * 1_280, 0, 2).map(bit -> -bit).toArray();
        noise.setRGB(0, 0, 1_280, 1_280, pixels, 0, 1_280);
        StoredPicture picture = PictureScaler.scale(file(encode(noise, "bmp")));
        assertThat(StoredPicture.verify(picture.id(), picture.bytes())).isPresent();
    }

    @Test
    void shouldRefuseTooManyPixelsBeforeDecodingThem() throws Exception {
        byte[] png = encode(quarters(8, 8), "png");
        ByteBuffer.wrap(png).putInt(16, 30_000).putInt(20, 20_000);
        assertThatThrownBy(() -> large(png))
                .hasMessage("the picture is too large (30000 x 20000 pixels); export it with at most 250 megapixels");

        byte[] jpeg = resource("progressive.jpg");
        int frame = new String(jpeg, StandardCharsets.ISO_8859_1).indexOf("\u00FF\u00C2");
        ByteBuffer.wrap(jpeg).putShort(frame + 5, (short) 9_000).putShort(frame + 7, (short) 9_000);
        assertThatThrownBy(() -> large(jpeg)).hasMessageEndingWith("at most 64 megapixels");
    }

    @ParameterizedTest
    @CsvSource({"jpeg,5", "jpeg,70", "png,70", "bmp,70"})
    void shouldRefuseAnIncompleteFile(String format, int percent) throws Exception {
        byte[] whole = encode(quarters(600, 400), format);
        assertThatThrownBy(() -> large(Arrays.copyOf(whole, whole.length * percent / 100)))
                .isInstanceOf(PictureException.class)
                .hasMessage("the picture is damaged or incomplete; copy or export it again");
    }

    @ParameterizedTest
    @ValueSource(ints = {-2, 5_000})
    void shouldAcceptAPhotoWithoutAnEndMarkerOrWithDataAfterIt(int extraBytes) throws Exception {
        byte[] whole = encode(quarters(96, 64), "jpeg");
        assertQuarters(large(Arrays.copyOf(whole, whole.length + extraBytes)), "RGBK");
    }

    @ParameterizedTest
    @CsvSource({
        "....ftypheic....,Gavel cannot read HEIC pictures; export it as JPEG",
        "RIFF....WEBPVP8X,Gavel cannot read WebP pictures; export it as JPEG",
        "<html>Not found,the file is not a JPEG",
        "'',the file is empty"
    })
    void shouldSayWhatToDoAboutOtherContent(String content, String message) {
        assertThatThrownBy(() -> large(content.getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(PictureException.class)
                .hasMessageStartingWith(message);
    }
}
