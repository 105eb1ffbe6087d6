// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static javax.transaction.xa.XAException.XAER_NOTA;
import static javax.transaction.xa.XAResource.XA_OK;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.ConnectionEventListener;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.derby.jdbc.ClientXADataSource;

/** A driver for what no database here can be made to do: a failover, a heuristic outcome, any error code. */
public final class ScriptedDriver extends ClientXADataSource {
    /** The state of one database. */
    public static final class Script {
        final Set<Xid> prepared = ConcurrentHashMap.newKeySet();
        final List<String> ended = new CopyOnWriteArrayList<>();
        final AtomicInteger scans = new AtomicInteger();
        /** What a commit or rollback throws, or null. */
        public volatile Integer code;
        volatile boolean scanFails;
        public volatile boolean down;
        volatile boolean listsNull;
        /** What a start or a prepare throws, by the method's name. */
        final Map<String, XAException> refusals = new ConcurrentHashMap<>();
        volatile ConnectionEventListener listener;
    }

    public static final Map<String, Script> BY_DATABASE = new ConcurrentHashMap<>();

    @Override
    public XAConnection getXAConnection() throws SQLException {
        Script script = BY_DATABASE.computeIfAbsent(getDatabaseName(), name -> new Script());
        if (script.down) {
            throw new SQLException("down", "08001", 17, new IOException("with " + getPassword()));
        }
        return (XAConnection) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {XAConnection.class, XAResource.class}, (proxy, method, arguments) ->
                        method.getName().equals("getXAResource") ? proxy : answer(script, method.getName(), arguments));
    }

    private static Object answer(Script script, String method, Object[] arguments) throws XAException {
        if (script.refusals.containsKey(method)) {
            throw script.refusals.get(method);
        }
        switch (method) {
            case "addConnectionEventListener" -> script.listener = (ConnectionEventListener) arguments[0];
            case "prepare" -> {
                script.prepared.add((Xid) arguments[0]);
                return XA_OK;
            }
            case "recover" -> {
                script.scans.incrementAndGet();
                if (script.scanFails) {
                    throw new IllegalStateException("no scan");
                }
                return script.prepared.toArray(new Xid[script.listsNull ? script.prepared.size() + 1 : 0]);
            }
            case "commit", "rollback", "forget" -> {
                Integer code = script.code;
                if (code != null && !method.equals("forget")) {
                    throw new XAException(code);
                }
                if (!script.prepared.remove((Xid) arguments[0])) {
                    throw new XAException(XAER_NOTA);
                }
                script.ended.add(method);
            }
            default -> { }
        }
        return null;
    }
}
