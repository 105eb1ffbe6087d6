// SPDX-License-Identifier: Apache-2.0
/** What operators do with failed messages: reading bodies, exporting and bulk jobs. All of it is audited. */
package io.github.backstop.console.failures.actions;
