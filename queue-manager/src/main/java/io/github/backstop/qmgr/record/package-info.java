// SPDX-License-Identifier: Apache-2.0
/** Records a client's calls. */
package io.github.backstop.qmgr.record;
