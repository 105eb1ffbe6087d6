// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.sql.XADataSource;

/** Backstop's data source on one of the drivers that the build copies to target/drivers. */
final class OlderDriver implements AutoCloseable {
    private final URLClassLoader loader;

    OlderDriver(String version) throws IOException {
        Path current = DatabaseServer.jarOf(DatabaseProduct.POSTGRESQL.xaClass);
        Path older = Path.of("target/drivers/postgresql-" + version + ".jar");
        List<URL> path = new ArrayList<>(List.of(older.toRealPath().toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!Path.of(entry).equals(current)) {
                path.add(Path.of(entry).toUri().toURL());
            }
        }
        loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    XADataSource dataSource(String url, Path state) throws ReflectiveOperationException {
        Class<?> type = loader.loadClass(BackstopXADataSource.class.getName());
        XADataSource source = (XADataSource) type.getConstructor().newInstance();
        type.getMethod("setUrl", String.class).invoke(source, url);
        type.getMethod("setStateDirectory", String.class).invoke(source, state.toString());
        return source;
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
