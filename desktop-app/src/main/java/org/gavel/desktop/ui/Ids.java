package org.gavel.desktop.ui;

import org.gavel.desktop.model.preferences.Preferences;
import org.gavel.protocol.identity.Uid;

/** Every id that a test or a style sheet may look up. One nested class per screen; each engineer adds to the own one. */
public final class Ids {
    public static final String RAIL = "rail";
    public static final String TOP_BAR = "top-bar";
    public static final String CLUSTER_PLACE = "cluster-place";
    public static final String MODE_CHIP = "mode-chip";
    public static final String LEADER_BADGE = "leader-badge";
    public static final String ALIVE_COUNT = "alive-count";
    public static final String READ_ONLY_CHIP = "read-only-chip";
    public static final String START_NODE = "start-node";
    public static final String HELP = "help";
    public static final String TOASTS = "toasts";
    public static final String WORDS_SHEET = "words-sheet";
    public static final String HELP_SHEET = "help-sheet";
    public static final String REPLAY_BAR = "replay-bar";
    public static final String REPLAY_PLAY = "replay-play";
    public static final String REPLAY_BACK = "replay-back";
    public static final String REPLAY_STEP = "replay-step";
    public static final String REPLAY_SCRUB = "replay-scrub";
    public static final String REPLAY_SPEED = "replay-speed";
    public static final String BANNERS = "banners";
    public static final String BANNER_DETAILS = "banner-details";
    public static final String SCREEN_AREA = "screen-area";
    public static final String FOCUS_MARKER = "focus-marker";
    public static final String SIMULATION_BAR = "simulation-bar";
    public static final String SIMULATION_PAUSE = "simulation-pause";
    public static final String SIMULATION_STEP = "simulation-step";
    public static final String SIMULATION_SPEED = "simulation-speed";
    public static final String SIMULATION_CRASHES = "simulation-crashes";

    public static final String LEAVING = "leaving";
    public static final String NAME_QUESTION = "name-question";
    public static final String NAME_FIELD = "name-field";
    public static final String WORDS_QUESTION = "words-question";
    public static final String WORDS_FIELD = "words-field";

    private Ids() { }

    /** The button of a question that does it. */
    public static String yes(String question) {
        return question + "-yes";
    }

    /** The button of a question that leaves all as it is. */
    public static String no(String question) {
        return question + "-no";
    }

    /** The entry of an Export menu. */
    public static String export(NotesPart part) {
        return "export-" + part.word();
    }

    /** The rail's button for a screen. */
    public static String rail(ScreenId screen) {
        return "rail-" + screen.word();
    }

    /** A screen's root. */
    public static String screen(ScreenId screen) {
        return "screen-" + screen.word();
    }

    /** The Cluster screen and the inspector. */
    public static final class Cluster {
        public static final String REPLAY_MARK = "replay-mark";
        public static final String RING = "ring";
        public static final String INSPECTOR = "inspector";
        public static final String EMPTY = "cluster-empty";
        public static final String START_DEMO = "start-demo";
        public static final String SIMULATE = "simulate";
        public static final String CHANGE_PORT = "change-port";
        public static final String LISTENING = "listening";
        public static final String FIND_CLUSTERS = "find-clusters";
        public static final String COPY_COMMAND = "copy-command";
        public static final String KILL = "kill";
        public static final String SHUT_DOWN = "shut-down";
        public static final String RESTART = "restart";
        public static final String PAUSE = "pause";
        public static final String ISOLATE = "isolate";
        public static final String FORGET = "forget";
        public static final String QUESTION = "question";
        public static final String SECONDS = "question-seconds";
        public static final String INSPECTOR_NAME = "inspector-name";
        public static final String INSPECTOR_ROWS = "inspector-rows";
        public static final String INSPECTOR_ELECTION = "inspector-election";
        public static final String PORT_FIELD = "port-field";
        public static final String PORT_QUESTION = "port-question";
        public static final String POWER_CUT = "power-cut";
        public static final String SWITCH_ON = "switch-on";
        public static final String POWER_QUESTION = "power-question";
        public static final String EXPORT = "cluster-export";

        private Cluster() { }

        public static String node(Uid uid) {
            return "node-" + uid;
        }
    }

    /** The Auctions screen, the bid ticket, the start form. */
    public static final class Auctions {
        public static final String BOARD = "auction-board";
        public static final String EMPTY = "auctions-empty";
        public static final String EMPTY_START = "auctions-empty-start";
        public static final String TROUBLE = "auctions-trouble";
        public static final String FILTER = "auctions-filter";
        public static final String NEW = "new-auction";
        public static final String DETAIL = "auction-detail";
        public static final String DETAIL_TITLE = "auction-title";
        public static final String DETAIL_STATE = "auction-state";
        public static final String LADDER = "bid-ladder";
        public static final String PRICE_CHART = "price-chart";
        public static final String TICKET = "bid-ticket";
        public static final String AMOUNT = "bid-amount";
        public static final String BID = "bid-button";
        public static final String END = "end-auction";
        public static final String RESUME = "resume-auction";
        public static final String END_QUESTION = "end-question";
        public static final String START_ROOM = "start-room";
        public static final String RELEASE = "release";
        public static final String RELEASE_QUESTION = "release-question";
        public static final String BID_QUESTION = "bid-question";
        public static final String BID_YES = "bid-yes";
        public static final String BID_NO = "bid-no";
        public static final String OTHER_NAME = "bid-other-name";
        public static final String USE_OTHER_NAME = "bid-use-other-name";
        public static final String TICKET_MESSAGE = "bid-message";
        public static final String START_FORM = "start-form";
        public static final String START_ITEM = "start-item";
        public static final String START_DURATION = "start-duration";
        public static final String START_PRICE = "start-price";
        public static final String START_RESERVE = "start-reserve";
        public static final String START_MINE = "start-mine";
        public static final String START_BUTTON = "start-button";
        public static final String START_CANCEL = "start-cancel";
        public static final String START_MESSAGE = "start-message";

        private Auctions() { }
    }

    /** Sales of many lots: their lots, the clerk's desk, the room's screen, the form for a new one. */
    public static final class Sale {
        public static final String PAGE = "sale-page";
        public static final String OPEN = "sale-open";
        public static final String BACK = "sale-back";
        public static final String TITLE = "sale-title";
        public static final String MINE = "sale-mine";
        public static final String SEARCH = "lots-search";
        public static final String LOTS = "lots";
        public static final String LOT_TITLE = "lot-title";
        public static final String LOT_ADD = "lot-add";
        public static final String LOT_EDIT = "lot-edit";
        /** The dialog. A control's ID adds its name, as in lot-editor-start-price. */
        public static final String LOT_EDITOR = "lot-editor";

        public static final String NEW = "new-sale";
        public static final String EMPTY_NEW = "sales-empty-new";
        public static final String FORM = "sale-form";
        public static final String FORM_LIST = "sale-form-list";
        public static final String FORM_TITLE = "sale-form-title";
        public static final String FORM_LOTS = "sale-form-lots";
        public static final String FORM_UNDERSTOOD = "sale-form-understood";
        public static final String FORM_MESSAGE = "sale-form-message";
        public static final String FORM_OPEN = "sale-form-open";
        public static final String MORE = "sale-more";
        public static final String LIST_QUESTION = "sale-list-question";
        public static final String END_QUESTION = "sale-end-question";
        public static final String RESULTS = "sale-results";
        public static final String RESULTS_BY = "sale-results-by";
        public static final String SAVE = "sale-results-save";
        public static final String BILLS = "sale-bills";
        public static final String ROOM = "sale-room";
        public static final String ROOM_PRICE = "room-price";
        public static final String CLERK_LOT = "clerk-lot";
        public static final String CLERK_PRICE = "clerk-price";
        public static final String CLERK_LINE = "clerk-line";
        public static final String CLERK_ANSWER = "clerk-answer";
        public static final String CLERK_SAID = "clerk-said";
        public static final String CLERK_TAKE = "clerk-take";

        private Sale() { }

        /** Chooses live, timed or silent. */
        public static String way(String word) {
            return "sale-way-" + word;
        }

        /** The button that does what this letter does at the clerk's desk. */
        public static String key(char letter) {
            return "clerk-key-" + letter;
        }

        /** Shows a part of the sale. */
        public static String part(String word) {
            return "sale-part-" + word;
        }
    }

    /** The Timeline screen. */
    public static final class Timeline {
        public static final String LOG = "event-log";
        public static final String DIAGRAM = "space-time";
        public static final String FILTER = "event-filter";
        public static final String PROTOCOLS = "event-protocols";
        public static final String ROUTINE = "event-routine";
        public static final String HOLD = "event-hold";
        public static final String COPY = "event-copy";
        public static final String EXPORT = "event-export";
        public static final String EXPORT_TRACE = "export-trace";
        public static final String EXPORT_SHIVIZ = "export-shiviz";
        public static final String OPEN_RECORDING = "open-recording";

        private Timeline() { }
    }

    /** The Charts screen. */
    public static final class Charts {
        public static final String MINUTE = "charts-minute";
        public static final String ALL = "charts-all";
        public static final String EXPORT = "charts-export";

        private Charts() { }
    }

    /** The Preferences screen. */
    public static final class Preferences {
        public static final String LIGHT = "theme-light";
        public static final String DARK = "theme-dark";
        public static final String FONT = "font-size";
        public static final String NAME = "my-name";
        public static final String PORT = "discovery-port";
        public static final String APPLY = "apply-network";

        private Preferences() { }
    }

    /** The Learn screen. */
    public static final class Learn {
        public static final String OPEN = "lesson-open";
        public static final String COMPLAINT = "lesson-complaint";
        public static final String NUMBER = "lesson-number";
        public static final String PAGE = "lesson-page";
        public static final String LEAVE = "lesson-leave";
        public static final String BACK = "lesson-back";
        public static final String NEXT = "lesson-next";
        public static final String RULES = "rules";
        public static final String RULE_PAGE = "rule-page";
        public static final String RULE_LEAVE = "rule-leave";
        public static final String RULE_AGAIN = "rule-again";
        public static final String RULE_KEEP = "rule-keep";
        public static final String RULE_TIMELINE = "rule-timeline";

        private Learn() { }

        /** Breaks the rule of this name. */
        public static String rule(String name) {
            return "rule-" + name;
        }

        /** Begins a lesson; the first is 1. */
        public static String lesson(int number) {
            return "lesson-" + number;
        }

        /** A prediction; the first is 1. */
        public static String choice(int number) {
            return "lesson-choice-" + number;
        }
    }
}
