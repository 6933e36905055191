package org.gavel.node.server.auction;

import java.util.List;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.ring.NodeJson;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** The payload of an auction group's config entry: its members in ring order, the active included. */
public final class GroupMembers {
    private static final String MEMBERS = "members";
    private static final int MEMBERS_MAX = 16;

    private GroupMembers() { }

    public static String payload(List<NodeRef> members) {
        return Json.object(MEMBERS, Json.array(members, NodeJson::write)).toString();
    }

    /** The members of a payload; none if it is not one. */
    public static List<NodeRef> parse(String payload) {
        try {
            return JsonFields.of(JsonFields.element(payload, "the members"), "the members").list(MEMBERS, MEMBERS_MAX, NodeJson::readNode);
        } catch (MalformedException e) {
            return List.of();
        }
    }
}
