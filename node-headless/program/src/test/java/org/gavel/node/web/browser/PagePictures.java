package org.gavel.node.web.browser;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.Rectangle;
import java.awt.RenderingHints;
import java.awt.TexturePaint;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Writes the manual's picture of the page, or all its states. It is not part of the build: run {@code .ci/pictures}.
 */
class PagePictures {
    private static final String REVIEW = "gavel.review";
    private static final List<String> MANUAL_STATES = List.of("list", "outbid", "bill");
    private static final int WIDTH = Device.USUAL.width();
    private static final int HEIGHT = Device.USUAL.height();
    private static final int MARGIN = 32;
    private static final int CORNER = 44;
    private static final String PICTURES_ARE_SHOWN =
            """
            const inSight = (one) => one.checkVisibility() && one.getBoundingClientRect().top < innerHeight;
            return [...document.images].filter(inSight).every((one) => one.naturalWidth > 0);
            """;

    @TempDir
    Path lotPictures;

    @TempDir
    Path fonts;

    @Test
    @DisabledIfSystemProperty(named = REVIEW, matches = ".+")
    void manual() throws Exception {
        Map<String, byte[]> screens = new HashMap<>();
        PageTour.take(device(WIDTH, HEIGHT), lotPictures, (state, venue) -> {
            if (MANUAL_STATES.contains(state)) {
                screens.put(state, screenshot(venue, "light"));
            }
        });
        ImageIO.write(
                sideBySide(MANUAL_STATES.stream().map(screens::get).toList()),
                "png",
                Path.of("../../docs/pictures/phone.png").toFile());
    }

    @ParameterizedTest
    @CsvSource({"390, 844", "320, 568"})
    @EnabledIfSystemProperty(named = REVIEW, matches = ".+")
    void review(int width, int height) throws Exception {
        Path folder = Files.createDirectories(Path.of(System.getProperty(REVIEW), "phone-" + width + "x" + height));
        PageTour.take(device(width, height), lotPictures, (state, venue) -> {
            for (String theme : List.of("dark", "light")) {
                Files.write(folder.resolve(state + "-" + theme + ".png"), screenshot(venue, theme));
            }
        });
    }

    /** The page uses the system's font. Inter, which the desktop app ships, is close to those of phones. */
    private Device device(int width, int height) throws IOException {
        for (String name : List.of("Inter-Regular.otf", "Inter-SemiBold.otf", "Inter-Bold.otf")) {
            try (InputStream font = getClass().getResourceAsStream("/com/formdev/flatlaf/fonts/inter/" + name)) {
                Files.copy(font, fonts.resolve(name));
            }
        }
        Path settings = Files.writeString(
                fonts.resolve("fonts.conf"),
                "<fontconfig><dir>%s</dir><cachedir>%<s</cachedir></fontconfig>".formatted(fonts));
        return new Device(width, height, Map.of("FONTCONFIG_FILE", settings.toString()));
    }

    private static byte[] screenshot(Venue venue, String theme) throws Exception {
        venue.browser.setTheme(theme);
        venue.page.until("the pictures are shown", () -> (Boolean) venue.page.script(PICTURES_ARE_SHOWN));
        return venue.browser.screenshot();
    }

    private static BufferedImage sideBySide(List<byte[]> screens) throws IOException {
        BufferedImage all = new BufferedImage(
                MARGIN + screens.size() * (WIDTH + MARGIN), HEIGHT + 2 * MARGIN, BufferedImage.TYPE_INT_RGB);
        Graphics2D canvas = all.createGraphics();
        canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        canvas.setColor(new Color(0xeaeef2));
        canvas.fillRect(0, 0, all.getWidth(), all.getHeight());
        for (int i = 0; i < screens.size(); i++) {
            Rectangle at = new Rectangle(MARGIN + i * (WIDTH + MARGIN), MARGIN, WIDTH, HEIGHT);
            canvas.setColor(new Color(0xd0d7de));
            canvas.fillRoundRect(at.x - 1, at.y - 1, at.width + 2, at.height + 2, CORNER + 2, CORNER + 2);
            canvas.setPaint(new TexturePaint(ImageIO.read(new ByteArrayInputStream(screens.get(i))), at));
            canvas.fillRoundRect(at.x, at.y, at.width, at.height, CORNER, CORNER);
        }
        return all;
    }
}
