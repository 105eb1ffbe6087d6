// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import io.github.backstop.jdbc.internal.DecisionFiles;
import io.github.backstop.jdbc.internal.DriverLogin;
import io.github.backstop.jdbc.internal.DriverSettings;
import io.github.backstop.jdbc.internal.FailureNotes;
import io.github.backstop.jdbc.internal.Login;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Logger;
import javax.sql.XAConnection;
import javax.sql.XADataSource;

/**
 * Wraps any driver's XA data source. If the database stops or the connection breaks during a two-phase commit, it
 * carries out the transaction manager's decision on a new connection as soon as the database is back. Until then the
 * transaction manager gets {@code XAER_RMFAIL}.
 *
 * <p>Set {@code uniqueName}, {@code xaDataSourceClass} and the address. The driver gets only the properties that are
 * set. A setting that is unknown or invalid makes {@code getXAConnection} fail, because some servers ignore the failure
 * of a setter. Properties that can hold a password have no getter. This class is thread-safe.
 */
public class CompletingXADataSource implements XADataSource {
    // guarded by this
    private final Map<String, String> standard = new HashMap<>();
    private String uniqueName = "";
    private String xaDataSourceClass = "";
    private String xaProperties = "";
    private String stateDirectory = "";
    private int watchSeconds = (int) Login.DEFAULT_WATCH.toSeconds();
    private PrintWriter logWriter;
    /** Null after each change. */
    private DriverSettings settings;

    /** Creates a data source without settings. */
    public CompletingXADataSource() {
        // servers set the properties
    }

    @Override
    public XAConnection getXAConnection() throws SQLException {
        return getXAConnection(null, null);
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        DriverLogin login = login(Objects.requireNonNullElse(user, ""), password);
        try {
            return login.open();
        } catch (SQLException e) {
            throw FailureNotes.unreachable(login.account(), e);
        }
    }

    /**
     * Checks the settings without connecting.
     *
     * @throws SQLException naming the class or property that is missing, unknown or invalid
     */
    public void validate() throws SQLException {
        login("", null).settings().driver();
    }

    private synchronized DriverLogin login(String user, String password) throws SQLException {
        if (!uniqueName.matches("[\\w./-]{1,200}")) {
            throw DriverSettings.invalid("uniqueName must name the database, in 1 to 200 of A-Z a-z 0-9 . _ - /");
        }
        if (watchSeconds < 1) {
            throw DriverSettings.invalid("watchSeconds must be at least 1, but is " + watchSeconds);
        }
        if (settings == null) {
            settings = new DriverSettings(xaDataSourceClass, standard, xaProperties, logWriter);
        }
        try {
            return new DriverLogin(uniqueName, settings, user, password,
                    DecisionFiles.of(DecisionFiles.checked(stateDirectory), "jdbc", System.getProperties()),
                    Duration.ofSeconds(watchSeconds));
        } catch (IllegalArgumentException e) {
            throw DriverSettings.invalid(e.getMessage());
        }
    }

    /** Returns the value of {@link #setUniqueName}, or an empty string. */
    public synchronized String getUniqueName() {
        return uniqueName;
    }

    /** Names the database in logs and saved decisions. It is required, and must stay the same across restarts. */
    public synchronized void setUniqueName(String value) {
        uniqueName = Objects.requireNonNullElse(value, "").strip();
        settings = null;
    }

    /** Returns the value of {@link #setXaDataSourceClass}, or an empty string. */
    public synchronized String getXaDataSourceClass() {
        return xaDataSourceClass;
    }

    /** Names the driver's implementation of {@link XADataSource}. It is required. */
    public synchronized void setXaDataSourceClass(String value) {
        xaDataSourceClass = Objects.requireNonNullElse(value, "").strip();
        settings = null;
    }

    /** Sets the driver's other properties, as in {@code driverType=4;sslConnection=true}. */
    public synchronized void setXaProperties(String value) {
        xaProperties = Objects.requireNonNullElse(value, "").strip();
        settings = null;
    }

    /** Returns the value of {@link #setStateDirectory}, or an empty string. */
    public synchronized String getStateDirectory() {
        return stateDirectory;
    }

    /** Sets the absolute path below which decisions are saved. The default is in the server's data directory. */
    public synchronized void setStateDirectory(String value) {
        stateDirectory = Objects.requireNonNullElse(value, "").strip();
        settings = null;
    }

    /** Sets the address, for a driver that takes a URL. */
    public synchronized void setUrl(String value) {
        set("url", value);
    }

    /** Returns the value of {@link #setServerName}, or an empty string. */
    public synchronized String getServerName() {
        return standard.getOrDefault("serverName", "");
    }

    /** Sets the database's host. */
    public synchronized void setServerName(String value) {
        set("serverName", value);
    }

    /** Returns the value of {@link #setDatabaseName}, or an empty string. */
    public synchronized String getDatabaseName() {
        return standard.getOrDefault("databaseName", "");
    }

    /** Sets the name by which the driver asks for the database. */
    public synchronized void setDatabaseName(String value) {
        set("databaseName", value);
    }

    /** Returns the value of {@link #setUser}, or an empty string. */
    public synchronized String getUser() {
        return standard.getOrDefault("user", "");
    }

    /** Sets the user for connections that name none. */
    public synchronized void setUser(String value) {
        set("user", value);
    }

    /** Sets that user's password. */
    public synchronized void setPassword(String value) {
        set("password", value);
    }

    /** Returns the value of {@link #setPortNumber}, or 0. */
    public synchronized int getPortNumber() {
        return Integer.parseInt(standard.getOrDefault("portNumber", "0"));
    }

    /** Sets the database's port. With 0, the driver's default applies. */
    public synchronized void setPortNumber(int port) {
        set("portNumber", port == 0 ? "" : Integer.toString(port));
    }

    /** Returns the value of {@link #setWatchSeconds}. */
    public synchronized int getWatchSeconds() {
        return watchSeconds;
    }

    /** Sets how long a decision is kept while the database does not list its branch. The default is 600. */
    public synchronized void setWatchSeconds(int seconds) {
        watchSeconds = seconds;
    }

    @Override
    public synchronized int getLoginTimeout() {
        return Integer.parseInt(standard.getOrDefault("loginTimeout", "0"));
    }

    @Override
    public synchronized void setLoginTimeout(int seconds) {
        set("loginTimeout", seconds == 0 ? "" : Integer.toString(seconds));
    }

    @Override
    public synchronized PrintWriter getLogWriter() {
        return logWriter;
    }

    @Override
    public synchronized void setLogWriter(PrintWriter writer) {
        logWriter = writer;
        settings = null;
    }

    @Override
    public Logger getParentLogger() {
        return Logger.getLogger(CompletingXADataSource.class.getPackageName());
    }

    private void set(String name, String value) {
        if (value == null || value.isEmpty()) {
            standard.remove(name);
        } else {
            standard.put(name, value);
        }
        settings = null;
    }
}
