// SPDX-License-Identifier: Apache-2.0
/** The embedded queue manager's API, and its command. */
package io.github.backstop.qmgr;
