// SPDX-License-Identifier: Apache-2.0
/** What a running port remembers of failed messages, as evidence for {@code port.verdict}. */
package io.github.backstop.runtime.retry;
