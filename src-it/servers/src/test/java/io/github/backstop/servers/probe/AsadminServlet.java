// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.glassfish.embeddable.CommandResult;
import org.glassfish.embeddable.CommandRunner;
import org.glassfish.internal.api.Globals;

/** Runs an asadmin command inside Payara Micro, which has no administration port. */
@WebServlet("/run")
public class AsadminServlet extends HttpServlet {

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        // another thread, so that the command does not run as part of this application
        CommandResult result = CompletableFuture.supplyAsync(run(request.getParameter("command").split(" ", -1)),
                task -> new Thread(task).start()).join();
        response.getWriter().print(result.getExitStatus() + " " + result.getOutput());
    }

    private static Supplier<CommandResult> run(String[] words) {
        return () -> {
            Thread.currentThread().setContextClassLoader(Globals.class.getClassLoader());
            return Globals.getDefaultHabitat().getService(CommandRunner.class)
                    .run(words[0], Arrays.copyOfRange(words, 1, words.length));
        };
    }
}
