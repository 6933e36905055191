import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Makes UTF-8 the code page of Java's launchers for 64-bit Windows. Otherwise Java cannot find its own files in a
 * profile whose name has a letter that the system's code page lacks. Windows 10 reads the setting since version 1903.
 */
final class UseUtf8 {
    private static final String SETTINGS_END = "</asmv3:windowsSettings>";
    private static final String SETTING =
            "<activeCodePage xmlns=\"http://schemas.microsoft.com/SMI/2019/WindowsSettings\">UTF-8</activeCodePage>";

    // These offsets are those of the PE32+ format. The last two count from the header.
    private static final int HEADER_POINTER = 60;
    private static final int CHECKSUM = 88;
    private static final int SIGNATURE_POINTER = 168;

    private UseUtf8() {}

    public static void main(String[] launchers) throws IOException {
        for (String launcher : launchers) {
            Path file = Path.of(launcher);
            String program = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.write(file, unsigned(withSetting(program, file).getBytes(StandardCharsets.ISO_8859_1)));
        }
    }

    /** The manifest must keep its length, so its empty elements are written in their short form to make room. */
    private static String withSetting(String program, Path file) throws IOException {
        String before = program.substring(program.indexOf("<assembly "), program.indexOf("</assembly>"));
        String after = before.replaceAll("\"></\\w+>", "\"/>").replace(SETTINGS_END, SETTING + SETTINGS_END);
        if (before.contains("activeCodePage") || !after.contains(SETTING) || after.length() > before.length()) {
            throw new IOException(file + " has an unexpected manifest; adapt UseUtf8.java to this JDK");
        }
        return program.replace(before, after + " ".repeat(before.length() - after.length()));
    }

    /** Removes the signature and the optional checksum, which no longer fit the file. */
    private static byte[] unsigned(byte[] program) {
        ByteBuffer bytes = ByteBuffer.wrap(program).order(ByteOrder.LITTLE_ENDIAN);
        int header = bytes.getInt(HEADER_POINTER);
        int signature = bytes.getInt(header + SIGNATURE_POINTER);
        bytes.putInt(header + CHECKSUM, 0).putLong(header + SIGNATURE_POINTER, 0);
        return signature == 0 ? program : Arrays.copyOf(program, signature);
    }
}
