package org.gavel.node.runtime.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/** What a file system offers to tell a file from its copy. Do not rename a constant, because files store the names. */
enum Evidence {
    /** Inodes, change times and any creation times all survive a reboot. */
    INODES,
    /** Only creation times count, because overlayfs may number its folders differently at each mount. */
    CREATION_TIMES,
    /**
     * Only NTFS's file IDs count, which include a counter against reuse. Backup programs can set creation times there,
     * and Windows gives a renamed file the creation time of one that has just had that name.
     */
    FILE_IDS,
    /** Equal values suggest a rename. Different values prove nothing, because a reboot may change them. */
    HINTS;

    private static final Set<String> WITH_STABLE_INODES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "zfs", "tmpfs", "apfs", "hfs");

    private static final Pattern OF_NETWORKS =
            Pattern.compile("nfs\\d?|cifs|smb\\w*|(fuse\\.)?(sshfs|glusterfs)|afs|ceph|lustre|9p|virtiofs|vboxsf");

    /** Returns whether the file lies on a drive that other computers may use too. */
    static boolean isOnNetwork(Path file) {
        try {
            return isOfNetwork(Files.getFileStore(file).type());
        } catch (IOException e) {
            return false;
        }
    }

    static boolean isOfNetwork(String fileSystemType) {
        return OF_NETWORKS.matcher(fileSystemType).matches();
    }

    /** Returns what the file system of this file offers. */
    static Evidence at(Path file) {
        try {
            String type = Files.getFileStore(file).type();
            if (!isUnix(file)) {
                return "NTFS".equals(type) && WindowsFileIds.areAvailable(file) ? FILE_IDS : HINTS;
            }
            if (WITH_STABLE_INODES.contains(type)) {
                return INODES;
            }
            return "overlay".equals(type) ? CREATION_TIMES : HINTS;
        } catch (IOException e) {
            return HINTS; // In a chroot, Java cannot determine the file system.
        }
    }

    static boolean isUnix(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
