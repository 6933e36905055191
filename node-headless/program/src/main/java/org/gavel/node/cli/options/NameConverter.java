package org.gavel.node.cli.options;

import org.gavel.protocol.text.Names;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a name by the rules of {@link Names}. */
public final class NameConverter implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        try {
            return Names.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
