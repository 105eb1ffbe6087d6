// SPDX-License-Identifier: Apache-2.0
/** Keeps persistent messages, definitions and prepared branches on disk. */
package io.github.backstop.qmgr.store;
