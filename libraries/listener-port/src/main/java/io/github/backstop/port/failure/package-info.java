// SPDX-License-Identifier: Apache-2.0
/** What failed, why and where: a delivery's exception, its group by cause, and the message's origin. */
package io.github.backstop.port.failure;
