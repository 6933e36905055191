package org.gavel.protocol.identity;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A pleasant short name for a node that was given none: the same for the same uid. Two nodes may share one, and are then shown with their IDs. */
public final class NodeNames {
    private static final String[] WORDS = ("acorn adder agate alder aloe amber anise apple arbor aspen aster auburn azure badger bamboo basil bay beech "
            + "birch bison bluet bonsai borage bramble briar brook bryony cactus calla camel canary canyon carob cashew cedar cherry chestnut chive cicely "
            + "citron citrus clover cobalt cobra cocoa comet condor copper coral cosmos coyote crane cress crocus cypress dahlia daisy delta dill dingo "
            + "dogwood dove dune eagle ebony egret elder elm ember ermine falcon fennel fern ferret fig finch fir fjord flax flint fox foxglove garnet "
            + "gecko gentian ginger ginkgo glade grove gull hare hawk hawthorn hazel heath heather hemlock heron hickory holly hops hyssop ibis indigo "
            + "iris ivory ivy jade jasmine jasper juniper kelp kestrel kiwi koala lagoon larch lark laurel lava lemon lemur lichen lilac lily lime linden "
            + "linnet lotus lupin lynx magnolia mango maple marble marlin marten meadow merlin mica mimosa mint moss myrtle narwhal nectar nettle newt "
            + "nutmeg oak oasis ocean ochre olive onyx opal orchid oriole osprey otter owl palm panda papaya parrot peach pearl pebble pecan peony pepper "
            + "pine plover plum poplar poppy prairie puffin quail quartz quince raven reed robin rosemary rowan ruby rush saffron sage salix sequoia "
            + "sienna sorrel sparrow spruce starling stork sumac swan swift sycamore tansy teak teal tern thistle thrush thyme topaz toucan tulip tundra "
            + "turtle umber vanilla viola violet walnut willow wren yarrow yew zebra zinnia").split(" ");

    /** The words of one machine's nodes are this far apart, which leaves room for as many machines with four nodes each. */
    private static final int STRIDE = 53;

    private NodeNames() { }

    /** Returns the name for a machine's new node with this number. Machines with nearby addresses get different names without asking each other. */
    public static String forMachine(int ipv4, int number) {
        return WORDS[Math.floorMod(Integer.toUnsignedLong(ipv4) + (long) number * STRIDE, WORDS.length)];
    }

    /** True if a person chose it; what was drawn belongs to nobody. */
    public static boolean isChosen(String name, Uid uid) {
        return !name.isEmpty() && !name.equals(of(uid));
    }

    /** Returns the names to show and to type. A name that several nodes share gets the short ID, as in "starling-8128". Nothing stores these. */
    public static Map<Uid, String> distinct(Map<Uid, String> names) {
        Map<String, Integer> uses = new HashMap<>();
        names.forEach((uid, name) -> uses.merge(key(name, uid), 1, Integer::sum));
        Map<Uid, String> distinct = new LinkedHashMap<>(names);
        distinct.replaceAll((uid, name) -> uses.get(key(name, uid)) > 1 && !name.isEmpty() ? withId(name, uid) : name);
        return distinct;
    }

    /** Returns the distinct names of these nodes, in their order, among themselves and the others. */
    public static List<String> distinct(Collection<NodeRef> nodes, Collection<NodeRef> others) {
        Map<Uid, String> names = new HashMap<>();
        Stream.concat(others.stream(), nodes.stream()).forEach(node -> names.put(node.uid(), node.name().isEmpty() ? node.uid().shortForm() : node.name()));
        return nodes.stream().map(NodeRef::uid).map(distinct(names)::get).toList();
    }

    /** Returns the name with the node's short ID, which it may have already. */
    public static String withId(String name, Uid uid) {
        return withoutId(name, uid) + "-" + uid.shortForm();
    }

    /** Returns the name without the short ID that {@link #distinct} may have added. */
    public static String withoutId(String name, Uid uid) {
        String suffix = "-" + uid.shortForm();
        return name.endsWith(suffix) ? name.substring(0, name.length() - suffix.length()) : name;
    }

    private static String key(String name, Uid uid) {
        return withoutId(name, uid).toLowerCase(Locale.ROOT);
    }

    public static String of(Uid uid) {
        long mixed = uid.value() * 0x9E3779B97F4A7C15L;
        return WORDS[(int) Long.remainderUnsigned(mixed ^ mixed >>> 32, WORDS.length)];
    }
}
