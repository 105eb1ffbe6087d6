// SPDX-License-Identifier: Apache-2.0
/** Who may connect and do what: passwords, channel rules, TLS and authority records. */
package io.github.backstop.qmgr.security;
