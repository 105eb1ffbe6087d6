// SPDX-License-Identifier: Apache-2.0
/** The plan in the words of each server, the MQSC, and the converted applications. */
package io.github.backstop.description.write;
