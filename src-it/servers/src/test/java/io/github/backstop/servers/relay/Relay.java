// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

/** A way to answer a request. Each has a port and a reply queue of its own. */
public enum Relay {
    IN_THE_BEAN(Keeper.MESSAGE_BEAN, Scope.DELIVERY, Use.SEND, "jms/xa"),
    IN_THE_BEAN_WITH_RETRIES(Keeper.MESSAGE_BEAN, Scope.DELIVERY, Use.SEND, "jms/xa"),
    STATELESS(Keeper.STATELESS, Scope.DELIVERY, Use.SEND, "jms/xa"),
    STATELESS_WITHOUT_XA(Keeper.STATELESS, Scope.OWN, Use.SEND, "jms/local"),
    SINGLETON(Keeper.SINGLETON, Scope.DELIVERY, Use.SEND, "jms/xa"),
    NOT_KEPT_WITHOUT_XA(Keeper.NOBODY, Scope.OWN, Use.SEND, "jms/local"),
    BROWSING(Keeper.STATELESS, Scope.DELIVERY, Use.BROWSE, "jms/xa"),
    BROWSING_WITHOUT_XA(Keeper.STATELESS, Scope.OWN, Use.BROWSE, "jms/local"),
    UNSHAREABLE(Keeper.STATELESS, Scope.DELIVERY, Use.BROWSE, Relay.UNSHAREABLE_FACTORY),
    OUTSIDE(Keeper.STATELESS, Scope.NONE, Use.SEND, "jms/xa"),
    OUTSIDE_BROWSING(Keeper.SINGLETON, Scope.NONE, Use.BROWSE, "jms/xa"),
    OUTSIDE_COMMITTING(Keeper.SINGLETON, Scope.NONE, Use.COMMIT, "jms/xa"),
    OUTSIDE_UNSHAREABLE(Keeper.STATELESS, Scope.NONE, Use.COMMIT, Relay.UNSHAREABLE_FACTORY),
    UNTRANSACTED_POOL(Keeper.STATELESS, Scope.DELIVERY, Use.SEND, "jms/untransacted");

    /** Holds a few messages for the browsers. */
    public static final String CATALOGUE = "CATALOGUE";
    static final String UNSHAREABLE_FACTORY = "java:app/env/unshareable";

    /** Whose field has the session. */
    enum Keeper { MESSAGE_BEAN, STATELESS, SINGLETON, NOBODY }

    /** The transaction of the reply. */
    enum Scope { DELIVERY, OWN, NONE }

    /** What the session does besides sending. */
    enum Use { SEND, BROWSE, COMMIT }

    final Keeper keeper;
    final Scope scope;
    final Use use;
    final String factory;

    Relay(Keeper keeper, Scope scope, Use use, String factory) {
        this.keeper = keeper;
        this.scope = scope;
        this.use = use;
        this.factory = factory;
    }

    public boolean hasContainerTransaction() {
        return scope == Scope.DELIVERY;
    }

    public String replies() {
        return this + ".OUT";
    }
}
