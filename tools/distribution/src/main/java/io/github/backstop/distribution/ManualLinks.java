// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the manual's links to files that only the repository has into plain paths. */
final class ManualLinks {
    private static final Pattern CODE_OR_LINK = Pattern.compile(
            "(?s:```.*?```)|`[^`\n]*`|(?<!!)\\[([^\\[\\]]+)]\\((?![a-z]+:)([^)#\\s]+)[^)\\s]*\\)");

    private ManualLinks() { }

    static void unlinkMissing(Path home) throws IOException {
        for (Path page : Packager.files(home).values()) {
            if (page.toString().endsWith(".md")) {
                Files.writeString(page, CODE_OR_LINK.matcher(Files.readString(page))
                        .replaceAll(found -> Matcher.quoteReplacement(text(found, page, home))));
            }
        }
    }

    private static String text(MatchResult found, Path page, Path home) {
        if (found.group(2) == null) {
            return found.group();
        }
        Path target = page.resolveSibling(found.group(2)).normalize();
        return Files.exists(target) ? found.group() : "%s (`%s` in the sources)".formatted(found.group(1),
                home.relativize(target).toString().replace(File.separatorChar, '/'));
    }
}
