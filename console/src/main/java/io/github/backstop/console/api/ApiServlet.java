// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.web.ApiAnswer;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/** The API of {@link ApiRoute}, behind the {@code LoginFilter}; {@code openapi.json} describes it. */
@WebServlet("/api/*")
public class ApiServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private final transient Ports ports;

    public ApiServlet() {
        this(Ports.ofThisServer());
    }

    public ApiServlet(Ports ports) {
        this.ports = ports;
    }

    @Override
    public void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<ApiRoute.Call> call = ApiRoute.of("GET", request.getPathInfo());
        if (call.isPresent() && call.get().route() == ApiRoute.OPENAPI) {
            describe(response);
            return;
        }
        answer(call, request, found -> new ApiReading(ports, request).answer(found)).send(request, response);
    }

    @Override
    public void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        answer(ApiRoute.of("POST", request.getPathInfo()), request,
                found -> new ApiAction(ports, request, found).perform()).send(request, response);
    }

    private static ApiAnswer answer(Optional<ApiRoute.Call> call, HttpServletRequest request,
            Function<ApiRoute.Call, ApiAnswer> work) throws IOException {
        if (call.isEmpty()) {
            return ApiAnswer.message(HttpServletResponse.SC_NOT_FOUND,
                    "there is nothing here; api/openapi.json tells what there is");
        }
        Optional<String> problem = ApiParameters.problem(call.get().route(), request);
        if (problem.isPresent()) {
            if (call.get().route().method().equals("POST")) {
                ConsoleMessage.ACTION_REFUSED.log(Caller.of(request).at(request),
                        "port " + call.get().port() + ": " + call.get().verb(), problem.get());
            }
            return ApiAnswer.message(HttpServletResponse.SC_BAD_REQUEST, problem.get());
        }
        try {
            return work.apply(call.get());
        } catch (NoSuchElementException unknown) {
            return ApiAnswer.message(HttpServletResponse.SC_NOT_FOUND,
                    "this server has no listener port " + call.get().port());
        } catch (PortRefusedException refused) {
            return ApiAnswer.message(HttpServletResponse.SC_CONFLICT, refused.getMessage());
        }
    }

    private static void describe(HttpServletResponse response) throws IOException {
        response.setContentType("application/json");
        try (InputStream document = ApiServlet.class.getResourceAsStream("/io/github/backstop/console/openapi.json")) {
            document.transferTo(response.getOutputStream());
        }
    }
}
