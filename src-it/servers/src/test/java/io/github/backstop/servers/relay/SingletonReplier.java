// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.ejb.Singleton;

/** All threads take turns with it. */
@Singleton
public class SingletonReplier extends Replier { }
