// SPDX-License-Identifier: Apache-2.0
/** One running port: its state under one lock, and its starts, stops and pauses. */
package io.github.backstop.runtime;
