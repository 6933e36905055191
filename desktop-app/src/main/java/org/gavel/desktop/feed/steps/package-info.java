/** Steps through a simulated cluster one datagram at a time, and reports what each step did. */
package org.gavel.desktop.feed.steps;
