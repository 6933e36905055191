/**
 * The Cluster screen. {@link org.gavel.desktop.screens.cluster.ClusterScreen} composes the ring, the election and power
 * cards and the bid panel, which other packages provide, with this package's guide, Activity list and inspector.
 *
 * <p>The layouts are FXML files. {@code GuideModel}, {@code ActivityModel}, {@code NodeSummary},
 * {@code InspectorModel}, {@code KillForecast} and {@code EmptyModel} decide what is said, and know no control.
 */
package org.gavel.desktop.screens.cluster;
