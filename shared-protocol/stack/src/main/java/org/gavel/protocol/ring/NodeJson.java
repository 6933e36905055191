package org.gavel.protocol.ring;

import com.google.gson.JsonObject;
import org.gavel.protocol.identity.Address;
import org.gavel.protocol.identity.NodeRef;
import org.gavel.protocol.identity.ProcessIdentity;
import org.gavel.protocol.identity.Uid;
import org.gavel.protocol.wire.Acceptor;
import org.gavel.protocol.wire.Json;
import org.gavel.protocol.wire.JsonFields;
import org.gavel.protocol.wire.MalformedException;

/** Nodes, members and acceptors as JSON in the ring's log. Random 64-bit numbers are hex texts: other readers of JSON round long numbers. */
public final class NodeJson {
    private static final int NAME_CHARS_MAX = 200;

    private NodeJson() { }

    public static JsonObject write(NodeRef node) {
        ProcessIdentity process = node.process();
        JsonObject json = Json.object("uid", node.uid().toString(), "incarnation", node.incarnation(), "address", node.address().toString(), "name", node.name());
        return process.equals(ProcessIdentity.UNKNOWN) ? json
            : Json.add(json, "host", process.host(), "pid", process.pid(), "startTicks", process.startTicks(), "home", hex(process.home()));
    }

    public static NodeRef readNode(JsonFields json) throws MalformedException {
        Uid uid = json.uid("uid");
        if (uid.isNobody()) {
            throw new MalformedException("a node has no uid field");
        }
        Address address;
        try {
            address = Address.parse(json.text("address", 30));
        } catch (IllegalArgumentException e) {
            throw new MalformedException(e.getMessage(), e);
        }
        ProcessIdentity process = json.has("host")
                ? new ProcessIdentity(json.text("host", NAME_CHARS_MAX), json.number("pid"), json.number("startTicks"), json.hex("home"))
                : ProcessIdentity.UNKNOWN;
        return new NodeRef(uid, json.number("incarnation"), address, json.textOr("name", NAME_CHARS_MAX, ""), process);
    }

    public static JsonObject write(Acceptor acceptor) {
        return Json.add(write(acceptor.node()), "logId", hex(acceptor.logId()));
    }

    public static Acceptor readAcceptor(JsonFields json) throws MalformedException {
        return new Acceptor(readNode(json), json.hex("logId"));
    }

    static String hex(long value) {
        return new Uid(value).toString();
    }
}
