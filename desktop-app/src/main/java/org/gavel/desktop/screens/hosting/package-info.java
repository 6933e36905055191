/** The dialogs that host, join, resume and stop an event on this computer. */
package org.gavel.desktop.screens.hosting;
