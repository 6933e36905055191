package org.gavel.desktop.screens.cluster;

/** The node IDs of the Cluster screen's parts that tests look up. The FXML files assign most of them. */
public final class ClusterIds {
    public static final String GUIDE = "guide";
    public static final String GUIDE_PROGRESS = "guide-progress";
    public static final String GUIDE_START = "guide-start";
    public static final String GUIDE_BID = "guide-bid";
    public static final String GUIDE_KILL = "guide-kill";
    public static final String HIDE_GUIDE = "hide-guide";
    public static final String SHOW_GUIDE = "show-guide";
    public static final String SIDE = "cluster-side";
    public static final String FOCUS = "focus-tabs";
    public static final String VOTES = "votes";
    public static final String FOLD_VOTES = "fold-votes";
    public static final String UNFOLD_VOTES = "unfold-votes";
    public static final String SHOW_DELIVERIES = "show-deliveries";
    public static final String DELIVERIES = "deliveries";
    public static final String TWO_BIDS = "two-bids";
    public static final String WHOLE_LOG = "whole-log";
    public static final String LOG_TABLE = "whole-log-table";
    public static final String BELIEFS = "beliefs";
    public static final String MACHINES = "machines";
    public static final String ACTIVITY = "activity";
    public static final String CLOSE_INSPECTOR = "close-inspector";
    public static final String FAULTS = "faults";
    public static final String NEWS = "news";
    public static final String NEWS_DETAILS = "news-details";
    public static final String HEAL_ALL = "heal-all";
    public static final String CHECKING = "checking";
    public static final String CHECK_REPORT = "check-report";
    public static final String KEEP_DOWN = "keep-down";
    public static final String FAULT_MACHINE = "fault-machine";
    public static final String FAULT_DIRECTION = "fault-direction";
    public static final String FAULT_PERCENT = "fault-percent";
    public static final String FAULT_DELAY = "fault-delay";

    private ClusterIds() {}

    /** Returns the ID of a node's check box in the form of a fault. */
    public static String pick(String nodeName) {
        return "pick-" + nodeName;
    }

    /** Returns the ID of the button that opens a section of the inspector. */
    public static String section(String name) {
        return "inspector-section-" + name;
    }
}
