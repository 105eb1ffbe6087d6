// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

/** A template, by its path without {@code .jte}, and its one parameter. */
public record View(String template, Record model) { }
