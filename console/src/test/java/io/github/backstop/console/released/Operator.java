// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.backstop.cli.CommandTree;
import jakarta.servlet.ServletException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** Takes the steps of steps.txt with the command on the class path, and notes each exchange with the console. */
final class Operator implements AutoCloseable {

    private static final Pattern SHORT_ID = Pattern.compile("#(\\d\\d)");

    private final ServedConsole console;
    private final HttpServer server;
    private final Path password;
    private final List<Exchange> exchanges = new CopyOnWriteArrayList<>();
    private final String failedMessage;
    private volatile String job = "{job}";
    private String lastOutput = "";

    Operator(ServedConsole console, Path directory) throws IOException {
        this.console = console;
        failedMessage = console.failedMessage();
        password = Files.writeString(directory.resolve("password"), "right");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::forward);
        server.start();
    }

    static boolean isRequest(String line) {
        return line.startsWith("GET ") || line.startsWith("POST ");
    }

    Step take(String line) throws IOException, InterruptedException {
        exchanges.clear();
        List<String> words = new ArrayList<>(List.of(
                SHORT_ID.matcher(line).replaceAll("ID:$1" + "00".repeat(23)).split(" ", -1)));
        if (isRequest(line)) {
            send(new Exchange.Request(words.get(0), words.get(1), words.get(2), "", ""));
            return new Step(line, 0, "", List.copyOf(exchanges));
        }
        String input = words.remove("<") ? lastOutput : "";
        words.replaceAll(this::resolved);
        words.addAll(List.of("--url", "http://127.0.0.1:" + server.getAddress().getPort() + "/", "--user", "alice",
                "--password-file", password.toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InputStream in = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        try {
            int exit = new CommandTree().execute(new PrintStream(out, true, UTF_8), System.err,
                    words.toArray(String[]::new));
            lastOutput = out.toString(UTF_8);
            return new Step(line, exit, lastOutput, List.copyOf(exchanges));
        } finally {
            System.setIn(in);
        }
    }

    /** A question about running work is repeated until the work has ended, so that timing does not show. */
    Exchange.Answer send(Exchange.Request request) {
        String asked = job; // An undo answers with a job of its own.
        Exchange.Answer answer = await().pollInSameThread().until(() -> serve(request), given ->
                        request.method().equals("POST") || !given.headers().containsValue("running"));
        String target = request.target().replace(URLEncoder.encode(failedMessage, UTF_8), "{failed}");
        exchanges.add(new Exchange(request.to(target.replace(asked, "{job}")), answer));
        return answer;
    }

    private Exchange.Answer serve(Exchange.Request request) throws IOException, ServletException {
        Exchange.Answer answer = console.serve(request.to(resolved(request.target())));
        job = answer.headers().getOrDefault("X-Backstop-Job", job);
        return answer;
    }

    private String resolved(String text) {
        return text.replace("{failed}", failedMessage).replace("{job}", job);
    }

    private void forward(HttpExchange http) throws IOException {
        Exchange.Answer answer = send(new Exchange.Request(http.getRequestMethod(), http.getRequestURI().toString(),
                http.getRequestHeaders().getFirst("Accept"),
                Objects.toString(http.getRequestHeaders().getFirst("Content-Type"), ""),
                new String(http.getRequestBody().readAllBytes(), UTF_8)));
        answer.headers().forEach(http.getResponseHeaders()::add);
        // without this, each answer on a kept connection waits for a delayed acknowledgement
        http.getResponseHeaders().add("Connection", "close");
        http.sendResponseHeaders(answer.status(), 0);
        try (OutputStream body = http.getResponseBody()) {
            body.write(answer.body().getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
