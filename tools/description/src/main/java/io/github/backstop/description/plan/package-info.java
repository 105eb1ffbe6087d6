// SPDX-License-Identifier: Apache-2.0
/** What one server is to have, in no server's spelling. Every writer reads this. */
package io.github.backstop.description.plan;
