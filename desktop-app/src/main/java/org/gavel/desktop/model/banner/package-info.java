/** The banners that tell the user about a problem of the whole cluster. */
package org.gavel.desktop.model.banner;
