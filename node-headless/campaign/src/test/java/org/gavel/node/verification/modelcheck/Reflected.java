package org.gavel.node.verification.modelcheck;

import java.lang.reflect.Field;

/** Fields of production objects, by name. */
final class Reflected {
    private Reflected() { }

    static Object field(Object of, String name) {
        try {
            return find(of, name).get(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the production class has changed", e);
        }
    }

    static void set(Object of, String name, Object value) {
        try {
            find(of, name).set(of, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the production class has changed", e);
        }
    }

    private static Field find(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
