// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.accounts;

import jakarta.ejb.Stateless;

/** Makes the jar of a persistence unit an EJB module. */
@Stateless
public class AccountService { }
