// SPDX-License-Identifier: Apache-2.0
/** What follows a failed delivery, with one class for each way in which a port can be set up. */
package io.github.backstop.runtime.strategy;
