package org.gavel.node.cli.options;

import org.gavel.protocol.identity.Uid;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a uid, decimal or hex behind 0x; with letters in it, it is hex anyway, as {@code status --json} shows it. Zero names nobody and is refused. */
public final class UidConverter implements ITypeConverter<Uid> {
    @Override
    public Uid convert(String text) {
        Uid uid;
        try {
            String digits = text.strip();
            uid = digits.matches("\\d*[a-fA-F][0-9a-fA-F]*") ? Uid.parseHex(digits) : Uid.parse(digits);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a node ID; write a 64-bit number, in decimal like 42 or in hex like 0x2a");
        }
        if (uid.isNobody()) {
            throw new TypeConversionException("0 is reserved and cannot be a node ID; choose 1 or more");
        }
        return uid;
    }
}
