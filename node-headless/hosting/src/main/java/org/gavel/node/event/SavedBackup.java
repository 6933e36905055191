package org.gavel.node.event;

import java.nio.file.Path;
import java.util.List;
import org.gavel.node.system.SystemText;
import org.gavel.protocol.text.Plurals;

/**
 * Describes a backup that has been saved.
 *
 * @param missingPictures how many photos it lacks, because no computer that answered had them
 * @param warnings sentences on what else it may lack, and on an earlier file that was kept
 * @param incomplete whether it is one computer's copy, which may lack bids or payments
 */
public record SavedBackup(Path file, int pictures, int missingPictures, List<String> warnings, boolean incomplete) {
    /** Says where the backup is, and what it lacks. */
    public String sentence() {
        String saved = "The event" + (pictures == 0 ? " is" : " and " + photos(pictures) + " are") + " saved in "
                + SystemText.name(file) + "." + (incomplete ? " This backup may be incomplete." : "");
        return missingPictures == 0
                ? saved
                : saved + " It lacks " + photos(missingPictures) + " that no connected computer has. Switch the other"
                        + " computers on or add the photos again, and save another backup.";
    }

    private static String photos(int count) {
        return Plurals.count(count, "photo");
    }
}
