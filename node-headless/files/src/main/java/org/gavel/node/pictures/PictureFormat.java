package org.gavel.node.pictures;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The formats of picture files that organisers have, including those that must be converted first. */
enum PictureFormat {
    JPEG(true, "\\xFF\\xD8\\xFF", "jpg", "jpeg", "jpe", "jfif"),
    PNG(true, "\\x89PNG", "png"),
    GIF(true, "GIF8", "gif"),
    BMP(true, "BM....\\x00\\x00", "bmp"),
    AVIF(false, "....ftypavi", "avif"),
    HEIC(false, "....ftyp(hei|hev|mif1|msf1)", "heic", "heif"),
    WebP(false, "RIFF....WEBP", "webp"),
    TIFF(false, "II\\*\\x00|MM\\x00\\*", "tif", "tiff", "dng", "cr2", "nef", "arw"),
    SVG(false, "<svg|<\\?xml", "svg");

    /** Every signature lies within this many bytes. */
    static final int SIGNATURE_BYTES = 16;

    private final boolean readable;
    private final Pattern signature;
    private final List<String> extensions;

    PictureFormat(boolean readable, String signature, String... extensions) {
        this.readable = readable;
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
        this.extensions = List.of(extensions);
    }

    /** Returns the format that an extension in lower case stands for. */
    static Optional<PictureFormat> ofExtension(String extension) {
        return Arrays.stream(values())
                .filter(format -> format.extensions.contains(extension))
                .findFirst();
    }

    /** Returns the format of a file that begins with these bytes. Downloads often have a wrong extension. */
    static Optional<PictureFormat> ofContent(byte[] start) {
        String text = new String(start, StandardCharsets.ISO_8859_1);
        return Arrays.stream(values())
                .filter(format -> format.signature.matcher(text).lookingAt())
                .findFirst();
    }

    boolean isReadable() {
        return readable;
    }

    /** Returns what to do about a format that is not readable. */
    String remedy() {
        return "Gavel cannot read " + (this == TIFF ? "TIFF or raw" : name()) + " pictures; export it as JPEG"
                + (this == HEIC ? " (an iPhone takes JPEG with Settings > Camera > Formats > Most Compatible)" : "");
    }
}
