// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A library that the distribution contains.
 *
 * @param places  its jars, and those that it is shaded into; {@code !/} enters an archive
 * @param hashes  SHA-256 of its own jars
 * @param shaded  the parts inside its jars
 * @param notices the licence and notice files of its jars
 */
record Part(Terms terms, String artifact, String version, SortedSet<String> places, SortedSet<String> hashes,
            SortedSet<String> shaded, SortedMap<String, byte[]> notices) {

    Part(Terms terms, String artifact, String version) {
        this(terms, artifact, version, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
    }

    String purl() {
        return "pkg:maven/" + terms.group() + "/" + artifact + "@" + version;
    }

    boolean isOwn() {
        return terms.equals(Terms.OWN);
    }
}
