// SPDX-License-Identifier: Apache-2.0
/** What {@code backstop.yaml} says about one server. Each value is text, which is empty if it is not set. */
package io.github.backstop.description.model;
