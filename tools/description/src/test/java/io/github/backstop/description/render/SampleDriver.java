// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

/** Stands for a driver's data source, of which only the setters' names are read. */
public final class SampleDriver {
    public void setServerName(String name) {
    }

    public void setPortNumber(int port) {
    }

    public void setDatabaseName(String name) {
    }

    public void setUser(String user) {
    }

    public void setPassword(String password) {
    }

    public void setSocketTimeout(int seconds) {
    }
}
