/** The questions and warnings that the terminal and the app show before they send a risky command. */
package org.gavel.node.client.prompts;
