/** Makes the manual's pictures by driving the real app on a seeded simulation. Run {@code .ci/pictures}. */
package org.gavel.desktop.pictures;
