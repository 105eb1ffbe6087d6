// SPDX-License-Identifier: Apache-2.0
/** What a server has, in terms that are the same for all servers, and the interface through which it is changed. */
package io.github.backstop.description.server;
