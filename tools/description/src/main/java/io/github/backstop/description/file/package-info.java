// SPDX-License-Identifier: Apache-2.0
/** Reads, validates and writes {@code backstop.yaml} and {@code secrets.env}. */
package io.github.backstop.description.file;
