// SPDX-License-Identifier: Apache-2.0
/** What Open Liberty needs, as objects and as XML, and the driver that installs it. */
package io.github.backstop.description.liberty;
