/**
 * Gives the arguments, variables and file names of the operating system as the user wrote them, whatever the locale.
 */
package org.gavel.node.system;
