// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

/** Finds an application among the elements of Liberty's configuration. */
public final class LibertyLocations {
    private LibertyLocations() { }

    public static boolean isApplication(String element) {
        return element.matches("application|(web|ejb|enterprise)Application");
    }

    /**
     * Returns whether a location is an archive's.
     *
     * @param alone whether there is only one of each, so that their names may differ
     */
    public static boolean isLocationOf(String location, String file, boolean alone) {
        return ("/" + location.replace('\\', '/')).endsWith("/" + file)
                || (alone && location.endsWith(file.substring(Math.max(0, file.lastIndexOf('.')))));
    }
}
