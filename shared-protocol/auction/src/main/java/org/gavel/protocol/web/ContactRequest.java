package org.gavel.protocol.web;

import org.gavel.protocol.wire.Worded;

/** What a check-in asks a guest for, so that the staff can reach them afterwards. */
public enum ContactRequest implements Worded {
    NONE,
    PHONE,
    EMAIL,
    /** The guest gives a phone number or an e-mail address. */
    EITHER
}
