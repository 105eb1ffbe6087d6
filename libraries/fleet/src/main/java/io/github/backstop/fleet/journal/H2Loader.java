// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * Loads the console's own H2 from a jar among its resources. In WEB-INF/lib, Payara's H2 would take its place, and a
 * server upgrade could then change the journal's file format.
 */
final class H2Loader extends ClassLoader {

    private static Driver driver; // guarded by the class

    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    private H2Loader() throws IOException {
        super("backstop-h2", getPlatformClassLoader());
        InputStream resource = H2Loader.class.getResourceAsStream("h2.bin");
        if (resource == null) {
            throw new IOException("h2.bin is missing from the console's archive");
        }
        try (ZipInputStream jar = new ZipInputStream(resource)) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                files.put(entry.getName(), jar.readAllBytes());
            }
        }
    }

    static synchronized Driver driver() throws SQLException {
        if (driver == null) {
            try {
                Class<? extends Driver> type = new H2Loader().loadClass("org.h2.Driver").asSubclass(Driver.class);
                // DriverManager would keep the console's classes after an undeployment.
                type.getMethod("unload").invoke(null);
                driver = type.getConstructor().newInstance();
            } catch (IOException | ReflectiveOperationException e) {
                throw new StoreException("H2 could not be loaded: ", e, "");
            }
        }
        return driver;
    }

    static Class<?> type(String name) throws SQLException, ClassNotFoundException {
        return driver().getClass().getClassLoader().loadClass(name);
    }

    /** Calls each method on the result of the one before. */
    static Object call(Object target, String... methods) throws ReflectiveOperationException {
        Object result = target;
        for (String method : methods) {
            result = result.getClass().getMethod(method).invoke(result);
        }
        return result;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] code = files.remove(name.replace('.', '/') + ".class");
        if (code == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, code, 0, code.length);
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        byte[] content = files.get(name);
        return content == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(content);
    }
}
