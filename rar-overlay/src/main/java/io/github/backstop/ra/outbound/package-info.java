// SPDX-License-Identifier: Apache-2.0
/**
 * The JMS connection factory of the adapter. From the application down to IBM's client:
 *
 * <ul>
 * <li>The application holds {@code ConnectionHandle}, {@code SessionHandle}, {@code ContextHandle}, and the handles of
 * producers, consumers and browsers. {@code PerSession} reopens those on the client's session that is in use.
 * <li>{@code SessionBinding} runs each call in the thread's transaction. {@code SessionLeases} finds it a
 * {@code Lease}, which is the handle that the server sees. {@code LocalWork} has a session's own transaction,
 * and {@code Acknowledgements} what it has yet to acknowledge.
 * <li>{@code PoolRules} and its implementations say when each server's pool gets a handle back. On Payara,
 * {@code KeptHandle} and {@code KeptHandles} enlist a kept session, and notice the end of its bean.
 * <li>The server configures {@code BackstopManagedConnectionFactory}, and pools {@code ManagedMqConnection}.
 * <li>{@code PhysicalConnection} has the client's sessions, on a {@code ClientConnection}. {@code SwitchingXaResource}
 * and {@code LocalUnitOfWork} choose among them, and {@code DeferredBranch} sends on the delivery's session instead.
 * </ul>
 *
 * <p>See docs/design/transactions.md for the reasons.
 */
package io.github.backstop.ra.outbound;
