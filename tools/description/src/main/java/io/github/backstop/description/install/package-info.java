// SPDX-License-Identifier: Apache-2.0
/** Brings a server to a description: all that is the same on each server. Start at {@code Installer}. */
package io.github.backstop.description.install;
