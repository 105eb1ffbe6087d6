// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What {@code install} has done to a server. It holds no secret.
 *
 * @param installed  the last release that was completed, or what an adopted server had
 * @param previous   where {@code --previous} goes
 * @param unfinished releases that were begun since then. The server can have any part of them.
 */
record InstallRecord(Optional<Release> installed, Optional<Release> previous, List<Release> unfinished,
        Fingerprints variables) {

    static InstallRecord none() {
        return new InstallRecord(Optional.empty(), Optional.empty(), List.of(), Fingerprints.none());
    }

    boolean isEmpty() {
        return installed.isEmpty() && unfinished.isEmpty();
    }

    Stream<Release> releases() {
        return Stream.of(installed.stream(), previous.stream(), unfinished.stream()).flatMap(all -> all);
    }

    InstallRecord adopting(Release found) {
        return new InstallRecord(Optional.of(found), previous, unfinished, variables);
    }

    /** Returns what the server had before the next installation, or before those that did not end. */
    Optional<Release> lastComplete() {
        boolean hasSetPrevious = unfinished.stream().anyMatch(release -> !installed.equals(Optional.of(release))
                && !previous.equals(Optional.of(release)));
        return hasSetPrevious ? previous : installed;
    }

    /** The way back is set now, so that it is the same after a kill as after the end. */
    InstallRecord beginning(Release release, Optional<Release> earlier, boolean goesBack,
            Set<String> changedVariables) {
        boolean keepsPrevious = goesBack || installed.filter(release::equals).isPresent();
        return new InstallRecord(installed, keepsPrevious ? previous : earlier,
                Stream.concat(unfinished.stream(), Stream.of(release)).distinct().toList(),
                variables.without(changedVariables));
    }

    InstallRecord finishing(Release release, Map<String, String> stored) {
        return new InstallRecord(Optional.of(release), previous, List.of(), variables.with(stored));
    }

    /** A way back restores no secret, so the server may have either value of a changed one. */
    InstallRecord goneBack(Set<String> changedVariables) {
        return new InstallRecord(installed, previous, List.of(), variables.without(changedVariables));
    }
}
