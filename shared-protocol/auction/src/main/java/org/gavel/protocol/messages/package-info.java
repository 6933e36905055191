/** The messages and requests that the auction house sends over the stack. */
package org.gavel.protocol.messages;
