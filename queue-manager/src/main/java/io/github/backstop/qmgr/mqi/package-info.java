// SPDX-License-Identifier: Apache-2.0
/** The MQI's calls on a connection: handles, units of work and transaction branches. */
package io.github.backstop.qmgr.mqi;
