/** Internal: converts the state of an auction into the records that the client returns. */
package org.gavel.protocol.client.view;
