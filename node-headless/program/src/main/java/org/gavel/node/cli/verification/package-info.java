/** Contains the commands that simulate clusters, run mutation tests and check histories. */
package org.gavel.node.cli.verification;
