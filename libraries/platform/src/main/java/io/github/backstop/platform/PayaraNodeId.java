// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.Optional;
import javax.transaction.xa.Xid;

/**
 * The name by which Payara's recovery knows its own branches, such as {@code host,server,P100}. When the ORB starts,
 * its port replaces the 100. Payara shortens a long id with a hash, so an id cannot be split into its parts.
 */
public final class PayaraNodeId {
    /** The format id of the transactions that Payara itself begins. */
    public static final int XID_FORMAT = 0x4A5453;
    static final String NAME_PROPERTY = "com.sun.jts.xa-servername";

    private final Method getName;
    private final Method setName;
    private final Method getProperty;
    private final Method logsInDatabase;
    private final Method getManager;

    public PayaraNodeId(Class<?> configuration, Class<?> manager) throws NoSuchMethodException {
        getName = configuration.getMethod("getServerName");
        setName = configuration.getMethod("setServerName", String.class, boolean.class);
        getProperty = configuration.getMethod("getPropertyValue", String.class);
        logsInDatabase = configuration.getMethod("isDBLoggingEnabled");
        getManager = manager.getMethod("getTransactionManagerImpl");
    }

    /** Returns empty on other servers. */
    public static Optional<PayaraNodeId> find() {
        try {
            return of(PayaraResync.transactionClass("Configuration"));
        } catch (ClassNotFoundException | LinkageError otherServer) {
            return Optional.empty();
        }
    }

    private static Optional<PayaraNodeId> of(Class<?> configuration) {
        try {
            Class<?> manager = configuration.getClassLoader().loadClass("com.sun.jts.jta.TransactionManagerImpl");
            return Optional.of(new PayaraNodeId(configuration, manager));
        } catch (ReflectiveOperationException | LinkageError e) {
            Product.PAYARA.warn("known node id (" + e + ")", Loss.NODE_ID);
            return Optional.empty();
        }
    }

    /** A branch's qualifier is the node id, a comma and a number. Returns an empty text for one without a comma. */
    public static String in(Xid branch) {
        String qualifier = new String(branch.getBranchQualifier(), Charset.defaultCharset());
        return qualifier.substring(0, Math.max(0, qualifier.lastIndexOf(',')));
    }

    /** With its transaction log in a database, Payara's recovery reads the id from there. */
    public boolean isUsedByRecovery() throws ReflectiveOperationException {
        return !(Boolean) logsInDatabase.invoke(null);
    }

    /** It is empty until the transaction service has started. */
    public String get() throws ReflectiveOperationException {
        return Objects.toString(getName.invoke(null), "");
    }

    /** Lasts until the server stops or its ORB starts. */
    public void set(String id) throws ReflectiveOperationException {
        // Payara creates its manager before recovery's scans at the latest, and that would reset the id.
        getManager.invoke(null);
        boolean recoverable = true;
        setName.invoke(null, id, recoverable);
    }

    /** Returns the name with which Payara begins the id. */
    public String host() throws ReflectiveOperationException {
        if (getProperty.invoke(null, NAME_PROPERTY) instanceof String configured) {
            return configured;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "UnknownHost";
        }
    }
}
