// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.ra.delegate.ibm.IbmRoute;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The classes of IBM's adapter, loaded from the user's RAR apart from the command's own copy of the client. */
final class AdapterFile implements AutoCloseable {
    private static final String JAVAX_CLASS = "com.ibm.mq.connector.ResourceAdapterImpl";

    private final Path directory;
    private final URLClassLoader loader;

    private AdapterFile(Path directory, URLClassLoader loader) {
        this.directory = directory;
        this.loader = loader;
    }

    /** @throws IOException with a message for the user, also if the file holds another adapter */
    static AdapterFile open(Path rar) throws IOException {
        if (Files.notExists(rar)) {
            throw new IOException("there is no such file");
        }
        Path directory = Files.createTempDirectory("backstop-adapter");
        List<URL> jars = new ArrayList<>();
        try (ZipFile zip = new ZipFile(rar.toFile())) {
            for (ZipEntry entry : zip.stream().filter(any -> any.getName().endsWith(".jar")).toList()) {
                Path jar = directory.resolve(jars.size() + ".jar");
                Files.copy(zip.getInputStream(entry), jar);
                jars.add(jar.toUri().toURL());
            }
        } catch (IOException | IllegalArgumentException e) {
            delete(directory);
            throw new IOException("it cannot be read as an archive: " + e.getMessage(), e);
        }
        AdapterFile file = new AdapterFile(directory, new ClientFirst(jars));
        if (!file.has(IbmRoute.ADAPTER_CLASS)) {
            String found = file.has(JAVAX_CLASS) ? "it is IBM's adapter for javax.jms" : "it is not IBM's adapter";
            file.close();
            throw new IOException(found + ". Name wmq.jakarta.jmsra.rar, which has " + IbmRoute.ADAPTER_CLASS);
        }
        return file;
    }

    private boolean has(String className) {
        return loader.findResource(className.replace('.', '/') + ".class") != null;
    }

    ClassLoader loader() {
        return loader;
    }

    @Override
    public void close() throws IOException {
        loader.close();
        delete(directory);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    /** As in a server: the adapter runs on the client in its own archive, and shares only the platform's API. */
    private static final class ClientFirst extends URLClassLoader {

        ClientFirst(List<URL> jars) {
            super(jars.toArray(URL[]::new), AdapterFile.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded != null) {
                    return loaded;
                }
                return name.startsWith("com.ibm.") && findResource(name.replace('.', '/') + ".class") != null
                        ? findClass(name) : super.loadClass(name, resolve);
            }
        }

        @Override
        public URL getResource(String name) {
            URL own = findResource(name);
            return own == null ? super.getResource(name) : own;
        }

        /** The client finds its components by their descriptors, and must not find those of the other copy. */
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            Enumeration<URL> own = findResources(name);
            return own.hasMoreElements() ? own : super.getResources(name);
        }
    }
}
