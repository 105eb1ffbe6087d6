// SPDX-License-Identifier: Apache-2.0
/** How the data source remembers its decisions, and completes the branches that a failure has interrupted. */
package io.github.backstop.jdbc.internal;
