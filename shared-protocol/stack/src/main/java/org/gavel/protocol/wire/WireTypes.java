package org.gavel.protocol.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** Knows the types of all messages, those of the stack and those of the application. */
public final class WireTypes {
    private static final List<WireType> ALL = load();
    private static final WireType[] BY_CODE = new WireType[256];
    private static final Map<Class<?>, WireType> BY_RECORD = new HashMap<>();

    static {
        for (WireType type : ALL) {
            if (BY_CODE[type.code()] != null) {
                throw new IllegalStateException(type + " has the same code as " + BY_CODE[type.code()]);
            }
            BY_CODE[type.code()] = type;
            BY_RECORD.put(type.record(), type);
        }
    }

    private WireTypes() {}

    private static List<WireType> load() {
        List<WireType> types = new ArrayList<>(List.of(MessageType.values()));
        types.remove(MessageType.APPLICATION);
        for (WireType.Provider provider :
                ServiceLoader.load(WireType.Provider.class, WireTypes.class.getClassLoader())) {
            types.addAll(provider.types());
        }
        return List.copyOf(types);
    }

    public static List<WireType> all() {
        return ALL;
    }

    /** Returns the type with this code, or null if there is none. */
    public static WireType ofCode(int code) {
        return BY_CODE[code & 255];
    }

    public static WireType of(Class<? extends Message> record) {
        WireType type = BY_RECORD.get(record);
        if (type == null) {
            throw new IllegalArgumentException("no WireType.Provider lists " + record.getName());
        }
        return type;
    }
}
