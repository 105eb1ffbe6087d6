// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.plan;

/** A value that the user supplies in an environment variable of the new server: a password, or a key store's path. */
public record Placeholder(String variable, String description, String defaultValue) {

    public Placeholder(String variable, String description) {
        this(variable, description, "");
    }
}
