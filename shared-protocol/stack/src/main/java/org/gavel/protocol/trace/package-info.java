/** The events by which every protocol says what it does. The app draws them, and a simulation hashes them. */
package org.gavel.protocol.trace;
