package org.gavel.protocol.auction;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Names the members of a record's JSON object, in their order. A component that is not among them and is no enum is a
 * group, whose own members stand in the object itself. So the record can be regrouped without changing its format.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface FlatFields {
    /** Returns the names, separated by spaces. */
    String value();

    /** Makes Gson write and read a record in this way. */
    final class Adapter implements TypeAdapterFactory {
        @Override
        public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
            return flatten(gson, type, gson.getDelegateAdapter(this, type));
        }

        static <T> TypeAdapter<T> flatten(Gson gson, TypeToken<T> type, TypeAdapter<T> nested) {
            FlatFields fields = type.getRawType().getAnnotation(FlatFields.class);
            if (fields == null) {
                return nested;
            }
            List<String> names = List.of(fields.value().split(" "));
            List<String> groups = Stream.of(type.getRawType().getRecordComponents())
                    .filter(part -> !part.getType().isEnum() && !names.contains(part.getName()))
                    .map(RecordComponent::getName)
                    .toList();
            TypeAdapter<JsonObject> objects = gson.getAdapter(JsonObject.class);
            return new TypeAdapter<T>() {
                @Override
                public void write(JsonWriter out, T value) throws IOException {
                    Map<String, JsonElement> members =
                            nested.toJsonTree(value).getAsJsonObject().asMap();
                    for (String group : groups) {
                        if (members.remove(group) instanceof JsonObject parts) {
                            members.putAll(parts.asMap());
                        }
                    }
                    JsonObject flat = new JsonObject();
                    names.forEach(name -> flat.add(name, members.get(name)));
                    members.forEach(flat::add); // A member that is added again keeps its place.
                    objects.write(out, flat);
                }

                @Override
                public T read(JsonReader in) throws IOException {
                    JsonObject flat = objects.read(in);
                    JsonObject json = new JsonObject();
                    json.asMap().putAll(flat.asMap());
                    groups.forEach(group -> json.add(group, flat));
                    return nested.fromJsonTree(json);
                }
            }.nullSafe();
        }
    }
}
