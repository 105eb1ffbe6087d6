// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.log.SafeText;
import java.nio.file.Path;

/**
 * What is wrong in a file.
 *
 * @param line from 1; 0 for the file as a whole
 */
public record Problem(Path file, int line, String text) {
    @Override
    public String toString() {
        return SafeText.line(file + (line == 0 ? "" : ":" + line) + ": " + text);
    }
}
