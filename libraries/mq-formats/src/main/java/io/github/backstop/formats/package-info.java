// SPDX-License-Identifier: Apache-2.0
/** IBM MQ's descriptors, headers, folders and reports, read and written without IBM's client. */
package io.github.backstop.formats;
