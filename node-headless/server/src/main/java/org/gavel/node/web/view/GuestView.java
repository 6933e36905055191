package org.gavel.node.web.view;

import org.gavel.protocol.identity.Uid;

/** A guest who has checked in. The ID is for the cluster and belongs in no response. */
public record GuestView(Uid uid, int paddle, String name, boolean blocked) {}
