// SPDX-License-Identifier: Apache-2.0
/** The queue managers of a group that one port reads. */
package io.github.backstop.ra.group;
