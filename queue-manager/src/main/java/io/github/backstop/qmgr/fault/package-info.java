// SPDX-License-Identifier: Apache-2.0
/** Injects failures into a client's calls. */
package io.github.backstop.qmgr.fault;
