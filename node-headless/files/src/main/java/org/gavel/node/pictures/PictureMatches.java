package org.gavel.node.pictures;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says which file goes to which lots, and what does not fit.
 *
 * @param lotsByFile the files in the order of their first lot
 * @param problems a line for each unused file, and for each file that the list names in vain
 */
record PictureMatches(Map<Path, List<String>> lotsByFile, List<String> problems) {
    static PictureMatches of(PictureFolder folder, PictureTarget target) {
        Map<Path, List<String>> lotsByFile = new LinkedHashMap<>();
        Map<String, Path> fileByNumber = new HashMap<>();
        List<String> problems = new ArrayList<>();
        Map<String, Path> files = folder.match(target.lots());
        for (PictureTarget.Lot lot : target.lots()) {
            Optional<Path> file = Optional.ofNullable(files.get(lot.number()));
            if (file.isPresent()) {
                lotsByFile
                        .computeIfAbsent(file.get(), first -> new ArrayList<>())
                        .add(lot.number());
                fileByNumber.put(PictureFolder.plainNumber(lot.number()), file.get());
            } else if (target.isItem()) {
                problems.add("the folder has no picture named " + lot.photo() + "; give the file itself");
            } else if (lot.photo() != null) {
                problems.add("lot " + lot.number() + ": the list names '" + lot.photo()
                        + "', which is not in the folder; add that file, or one named " + lot.number() + ".jpg");
            }
        }
        // An original beside its export needs no remark, and neither do the pictures of other items.
        Set<String> usedStems = new HashSet<>();
        lotsByFile.keySet().forEach(file -> usedStems.add(PictureFolder.stemOf(file)));
        Map<Path, List<String>> titled = folder.lotsByTitle(target.lots());
        for (Path file : target.isItem() ? List.<Path>of() : folder.files()) {
            if (!usedStems.contains(PictureFolder.stemOf(file))) {
                problems.add(PictureFolder.nameOf(file) + ": "
                        + whyUnused(file, titled.getOrDefault(file, List.of()), fileByNumber));
            }
        }
        return new PictureMatches(lotsByFile, problems);
    }

    private static String whyUnused(Path file, List<String> lotsByTitle, Map<String, Path> fileByNumber) {
        if (lotsByTitle.size() > 1) {
            return "not used, because this name fits lots " + String.join(", ", lotsByTitle)
                    + "; rename it to the number of its lot, as in " + lotsByTitle.get(0) + ".jpg";
        }
        return lotsByTitle.stream()
                .findFirst()
                .map(PictureFolder::plainNumber)
                .or(() -> PictureFolder.numberIn(file))
                .filter(fileByNumber::containsKey)
                .map(number -> "not used, because a lot has one picture and lot " + number + " has "
                        + PictureFolder.nameOf(fileByNumber.get(number)))
                .orElse(
                        "no lot matches this name; rename it to the lot's title or number, as in 12.jpg, or put its name"
                                + " into the list's photo column");
    }
}
