/**
 * Shows guests how to bid from their phones: the QR code, the dialog that invites them, and one guest's sign-in code.
 * Every code is made from {@code Desk.phones()}, so it leads to a node that answers.
 */
package org.gavel.desktop.screens.phones;
