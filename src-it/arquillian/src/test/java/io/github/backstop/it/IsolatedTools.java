// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import io.github.backstop.cli.CommandTree;
import io.github.backstop.description.payara.AsadminCommands;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.Output;
import java.io.File;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Runs the tools in a class loader of their own. On the tests' class path, their libraries would hide the RAR's. */
final class IsolatedTools {
    private IsolatedTools() { }

    /** Runs an operator command, and returns its exit code. */
    static int command(PrintStream out, PrintStream err, List<String> words) throws Exception {
        return (Integer) call("command", out, err, words);
    }

    /** @param result gets the asadmin commands and the bean's descriptor */
    static void migrate(Path profile, Path out, BiConsumer<List<List<String>>, String> result) throws Exception {
        call("migrate", profile, out, result);
    }

    private static Object call(String name, Object... arguments) throws Exception {
        List<URL> path = new ArrayList<>();
        path.add(IsolatedTools.class.getProtectionDomain().getCodeSource().getLocation());
        for (String jar : Files.readString(Path.of(System.getProperty("it.target"), "tools-class-path"))
                .split(File.pathSeparator, -1)) {
            path.add(Path.of(jar).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new),
                ClassLoader.getPlatformClassLoader())) {
            return Stream.of(loader.loadClass(Inside.class.getName()).getMethods())
                    .filter(method -> method.getName().equals(name)).findFirst().orElseThrow().invoke(null, arguments);
        }
    }

    /** What runs in that class loader. */
    public static final class Inside {
        private Inside() { }

        public static int command(PrintStream out, PrintStream err, List<String> words) {
            return new CommandTree().execute(out, err, words.toArray(String[]::new));
        }

        public static void migrate(Path profile, Path out, BiConsumer<List<List<String>>, String> result)
                throws Exception {
            ServerPlan plan = Planner.of(Cell.read(profile)).get(0);
            Path descriptor = new Output(out).write(plan).resolve("shop.ear/orders.jar/glassfish-ejb-jar.xml");
            result.accept(AsadminCommands.of(plan.installation()), Files.readString(descriptor));
        }
    }
}
