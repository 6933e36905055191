package org.gavel.desktop.screens.sale.lists;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import javafx.scene.control.ChoiceBox;
import javafx.util.StringConverter;

/** A drop-down of the encodings in which spreadsheets save lists, named by where they are used. */
public final class EncodingChoice extends ChoiceBox<Charset> {
    private final Map<Charset, String> names = new LinkedHashMap<>();

    public EncodingChoice() {
        names.put(StandardCharsets.UTF_8, "Unicode (UTF-8)");
        add("windows-1252", "Western (Windows)");
        add("x-MacRoman", "Western (Mac)");
        add("IBM850", "Western (DOS)");
        add("windows-1250", "Central European (Windows)");
        add("x-MacCentralEurope", "Central European (Mac)");
        add("windows-1254", "Turkish (Windows)");
        add("x-MacTurkish", "Turkish (Mac)");
        add("windows-1257", "Baltic (Windows)");
        add("windows-1251", "Cyrillic (Windows)");
        add("x-MacCyrillic", "Cyrillic (Mac)");
        add("windows-1253", "Greek (Windows)");
        add("windows-1255", "Hebrew (Windows)");
        add("windows-1256", "Arabic (Windows)");
        add("GB18030", "Chinese, simplified");
        add("x-windows-950", "Chinese, traditional");
        add("windows-31j", "Japanese");
        add("x-windows-949", "Korean");
        getItems().setAll(names.keySet());
        setAccessibleText("Encoding of the list");
        setConverter(new StringConverter<>() {
            @Override
            public String toString(Charset encoding) {
                return encoding == null ? "" : names.getOrDefault(encoding, encoding.name());
            }

            @Override
            public Charset fromString(String name) {
                throw new UnsupportedOperationException("a drop-down is not editable");
            }
        });
    }

    private void add(String encoding, String name) {
        if (Charset.isSupported(encoding)) {
            names.put(Charset.forName(encoding), name);
        }
    }

    /** Selects an encoding, which may be a detected one that is not offered otherwise. */
    public void select(Charset encoding) {
        if (!getItems().contains(encoding)) {
            getItems().add(encoding);
        }
        setValue(encoding);
    }
}
