// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;
import org.postgresql.core.BaseConnection;

/** Stands before the driver's connection, statement, result or metadata, and reports the calls that can write. */
final class WatchedObject implements InvocationHandler {
    private final Object target;
    private final ConnectionWatch watch;
    /** The connection of a statement, or the statement of a result, as the application knows it. Otherwise null. */
    private final Object parent;
    /** The text of a prepared statement. Otherwise null. */
    private final String preparedSql;

    private WatchedObject(Object target, ConnectionWatch watch, Object parent, String preparedSql) {
        this.target = target;
        this.watch = watch;
        this.parent = parent;
        this.preparedSql = preparedSql;
    }

    static Connection connection(Connection handle, ConnectionWatch watch) {
        return (Connection) new WatchedObject(handle, watch, null, null).as(Connection.class, PGConnection.class);
    }

    @Override
    public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == BaseConnection.class) {
            BaseConnection physical = ((Connection) target).unwrap(BaseConnection.class);
            watch.bypassed(); // first, because such a call can write and then throw
            return new WatchedObject(physical, watch, null, null).call(method, arguments);
        }
        return switch (method.getName()) {
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                watched(self, method, execute(method, arguments));
            case "createStatement" -> statement(self, method, arguments, null);
            case "prepareStatement", "prepareCall" -> statement(self, method, arguments, (String) arguments[0]);
            case "getConnection" -> parent(method);
            case "getStatement" -> withBaseConnection(parent(method));
            case "getAutoCommit", "setAutoCommit" -> autoCommit(method, arguments);
            case "unwrap", "getCopyAPI", "getLargeObjectAPI", "getFastpathAPI" -> bypass(method, arguments);
            case "executeBatch", "executeLargeBatch", "insertRow", "updateRow", "deleteRow", "getBlob", "getClob",
                    "alterUserPassword" -> {
                watch.mayWrite();
                yield call(method, arguments);
            }
            case "close", "endRequest", "isValid" -> {
                if (target instanceof Connection) {
                    watch.mayChangeUser();
                }
                yield call(method, arguments);
            }
            case "equals" -> target.equals(targetOf(arguments[0]));
            default -> watched(self, method, call(method, arguments));
        };
    }

    private Object execute(Method method, Object[] arguments) throws Throwable {
        String sql = String.valueOf(arguments == null ? preparedSql : arguments[0]);
        return watch.execute((Statement) target, sql, () -> {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    /** Watched even between branches, because pools keep statements. */
    private Object statement(Object self, Method method, Object[] arguments, String sql) throws Throwable {
        return new WatchedObject(call(method, arguments), watch, self, sql)
                .as(method.getReturnType(), PGStatement.class);
    }

    private Object watched(Object self, Method method, Object result) {
        Class<?> type = method.getReturnType();
        if (type == DatabaseMetaData.class) {
            return new WatchedObject(result, watch, null, null).as(type);
        }
        // a result gets a call for each value, so it is watched only while that can matter
        if (type == ResultSet.class && result != null && watch.isUndecided()) {
            return new WatchedObject(result, watch, self instanceof Statement ? self : null, null).as(type);
        }
        return result;
    }

    private Object parent(Method method) throws Throwable {
        if (parent == null) {
            // an old way to reach the driver's own connection
            return bypass(method, null);
        }
        call(method, null); // fails if this object is closed
        return parent;
    }

    /**
     * With the driver alone, the connection behind a result is a BaseConnection, and applications cast it. The pool's
     * handle must not be one, or the pool would return it from unwrap in place of the driver's own.
     */
    private Object withBaseConnection(Object statement) {
        if (parent == null) {
            return statement; // the driver's own
        }
        WatchedObject known = (WatchedObject) Proxy.getInvocationHandler(statement);
        Object connection = new WatchedObject(targetOf(known.parent), watch, null, null).as(BaseConnection.class);
        return new WatchedObject(known.target, watch, connection, known.preparedSql)
                .as(statement.getClass().getInterfaces());
    }

    /**
     * Since 42.7.13 the driver reports auto-commit inside a branch, and refuses to turn it off. Its real flag stays on,
     * although large objects then fail, because with it off a second getConnection could roll the branch back.
     */
    private Object autoCommit(Method method, Object[] arguments) throws Throwable {
        boolean turnsOn = arguments != null && (boolean) arguments[0];
        if (turnsOn || !watch.isInBranch() || ((Connection) target).isClosed()) {
            return call(method, arguments);
        }
        return false;
    }

    private Object bypass(Method method, Object[] arguments) throws Throwable {
        Object driversOwn = call(method, arguments);
        watch.bypassed();
        return driversOwn;
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            watch.otherCallFailed(e.getCause());
            throw e.getCause();
        }
    }

    private static Object targetOf(Object other) {
        if (other instanceof Proxy && Proxy.getInvocationHandler(other) instanceof WatchedObject watched) {
            return watched.target;
        }
        return other;
    }

    private Object as(Class<?>... types) {
        return Proxy.newProxyInstance(WatchedObject.class.getClassLoader(), types, this);
    }
}
