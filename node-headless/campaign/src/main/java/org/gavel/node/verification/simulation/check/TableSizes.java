package org.gavel.node.verification.simulation.check;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;

/**
 * How many elements every collection inside an object has, whoever wrote it: found by reflection, so a table that is added is seen without anybody naming it.
 * Follows the fields of Gavel's own objects and the elements of collections and arrays; not the host, nor what stands behind functions.
 */
final class TableSizes {
    private static final String OURS = "org.gavel.";
    private static final List<String> OUTSIDE = List.of("org.gavel.node.verification.simulation.", "org.gavel.protocol.host.");

    /** The fields that are followed; none of a class that is not. */
    private static final ClassValue<List<Named>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Named> computeValue(Class<?> type) {
            boolean inside = type.getName().startsWith(OURS) && OUTSIDE.stream().noneMatch(type.getName()::startsWith);
            return inside && !type.isHidden() && !type.isEnum() ? fieldsOf(type) : List.of();
        }
    };

    private record Named(Field field, String name) { }

    /** @param found 'Class.field' and the number of its elements, once for each collection and array of objects that is reached from {@code root} */
    void of(Object root, ObjIntConsumer<String> found) {
        Set<Object> met = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> toDo = new ArrayDeque<>();
        follow(root, met, toDo);
        while (!toDo.isEmpty()) {
            Object object = toDo.remove();
            for (Named named : FIELDS.get(object.getClass())) {
                Object value = get(named.field(), object);
                if (value != null) {
                    measure(named.name(), value, met, toDo, found);
                }
            }
        }
    }

    private static void measure(String name, Object value, Set<Object> met, Deque<Object> toDo, ObjIntConsumer<String> found) {
        if (value instanceof Map<?, ?> map) {
            found.accept(name, map.size());
            measureAll(name + " key", map.keySet(), met, toDo, found);
            measureAll(name + " value", map.values(), met, toDo, found);
        } else if (value instanceof Collection<?> collection) {
            found.accept(name, collection.size());
            measureAll(name + " element", collection, met, toDo, found);
        } else if (value instanceof Object[] array) {
            found.accept(name, measureAll(name + " element", Arrays.asList(array), met, toDo, found));
        } else {
            follow(value, met, toDo);
        }
    }

    /** Returns how many are not null. */
    private static int measureAll(String name, Collection<?> values, Set<Object> met, Deque<Object> toDo, ObjIntConsumer<String> found) {
        int filled = 0;
        for (Object value : values) {
            if (value != null) {
                filled++;
                measure(name, value, met, toDo, found);
            }
        }
        return filled;
    }

    private static void follow(Object value, Set<Object> met, Deque<Object> toDo) {
        if (!FIELDS.get(value.getClass()).isEmpty() && met.add(value)) {
            toDo.add(value);
        }
    }

    private static List<Named> fieldsOf(Class<?> type) {
        List<Named> all = new ArrayList<>();
        for (Class<?> c = type; c != null && c != Object.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive() && field.getType() != String.class) {
                    field.setAccessible(true);
                    all.add(new Named(field, c.getSimpleName() + "." + field.getName()));
                }
            }
        }
        return all;
    }

    private static Object get(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible", e);
        }
    }
}
