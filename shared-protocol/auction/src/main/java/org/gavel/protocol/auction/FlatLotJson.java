package org.gavel.protocol.auction;

import com.google.gson.Gson;
import com.google.gson.JsonDeserializationContext;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonSerializationContext;
import com.google.gson.JsonSerializer;
import com.google.gson.TypeAdapter;
import com.google.gson.TypeAdapterFactory;
import com.google.gson.reflect.TypeToken;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/**
 * Makes Gson write and read a {@link DescribedLot} by its {@link FlatFields}, with its texts as members too. The title
 * and the description stand where the record has its {@code texts}, and the other texts follow the reserve or the end.
 */
public final class FlatLotJson implements TypeAdapterFactory {
    private static final String TEXTS = "texts";

    private static final List<LotField> LEADING = List.of(LotField.TITLE, LotField.DESCRIPTION);
    private static final Set<String> BEFORE_THE_OTHERS = Set.of("reserveCents", "endsAtMs");

    @Override
    public <T> TypeAdapter<T> create(Gson gson, TypeToken<T> type) {
        TypeAdapter<T> nested = FlatFields.Adapter.flatten(gson, type, gson.getDelegateAdapter(this, type));
        TypeAdapter<JsonObject> objects = gson.getAdapter(JsonObject.class);
        return new TypeAdapter<T>() {
            @Override
            public void write(JsonWriter out, T lot) throws IOException {
                objects.write(out, flat(nested.toJsonTree(lot).getAsJsonObject(), (DescribedLot) lot));
            }

            @Override
            public T read(JsonReader in) throws IOException {
                JsonObject json = objects.read(in);

                json.add(
                        TEXTS,
                        gson.toJsonTree(LotTexts.from(field -> gson.fromJson(json.get(field.word()), String.class))));
                return nested.fromJsonTree(json);
            }
        }.nullSafe();
    }

    /** Writes and reads a {@link Pricing} as six numbers, of which those that its kind lacks are 0. */
    static final class Prices implements JsonSerializer<Pricing>, JsonDeserializer<Pricing> {
        @Override
        public JsonElement serialize(Pricing pricing, Type type, JsonSerializationContext context) {
            Pricing.Fixed offer = pricing instanceof Pricing.Fixed fixed ? fixed : new Pricing.Fixed(0, 0);
            JsonObject json = context.serialize(pricing.bidding()).getAsJsonObject();
            return Json.add(json, "fixedPriceCents", offer.priceCents(), "quantity", offer.quantity());
        }

        @Override
        public Pricing deserialize(JsonElement json, Type type, JsonDeserializationContext context) {
            try {
                JsonFields lot = JsonFields.of(json, "the lot");
                return SaleLot.pricingIn(lot.textOr("number", Integer.MAX_VALUE, ""), lot);
            } catch (MalformedException e) {
                throw new JsonParseException(e.getMessage(), e);
            }
        }
    }

    private static JsonObject flat(JsonObject nested, DescribedLot lot) {
        JsonObject flat = new JsonObject();
        Consumer<LotField> add = field -> flat.addProperty(field.word(), lot.text(field));
        nested.asMap().forEach((name, value) -> {
            if (name.equals(TEXTS)) {
                LEADING.forEach(add);
            } else {
                flat.add(name, value);
            }
            if (BEFORE_THE_OTHERS.contains(name)) {
                List.of(LotField.values()).forEach(add); // A member that is added again keeps its place.
            }
        });
        return flat;
    }
}
