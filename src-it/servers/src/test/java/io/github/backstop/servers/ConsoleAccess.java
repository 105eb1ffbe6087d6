// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.cli.CommandTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.json.JSONObject;

/** One user of a server's console, by HTTP and by the command. */
final class ConsoleAccess {

    record Result(int exitCode, String out, String err) { }

    private final HttpClient http = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    private final String url;
    private final String user;
    private final Path password;

    ConsoleAccess(int port, String user, Path password) {
        url = "http://127.0.0.1:" + port + "/backstop/";
        this.user = user;
        this.password = password;
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    int statusWithCookieAlone(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url + path)).timeout(DeadLettersContract.LONGEST)).statusCode();
    }

    /** Sends the login form as a browser does, which names no charset. Returns the status. */
    int logInByForm() throws IOException, InterruptedException {
        HttpRequest.Builder login =
                HttpRequest.newBuilder(URI.create(url + "login")).timeout(DeadLettersContract.LONGEST);
        Matcher token = Pattern.compile("name=\"token\" value=\"([^\"]+)\"").matcher(send(login).body());
        assertThat(token.find()).as("the form's token").isTrue();
        return send(login.header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("token=" + token.group(1) + "&user=" + user + "&password="
                        + URLEncoder.encode(Files.readString(password), StandardCharsets.UTF_8)))).statusCode();
    }

    JSONObject json(String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = get(path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return new JSONObject(answer.body());
    }

    HttpResponse<String> post(String path, String type, String body) throws IOException, InterruptedException {
        return send(request(path).header("X-Backstop-Token", json("api/session").getString("token"))
                .header("Content-Type", type).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    /** Runs a command that must succeed, and returns its standard output. */
    String run(String command) throws InterruptedException {
        Result result = attempt(command);
        assertThat(result.exitCode()).as(command + ": " + result.err() + result.out()).isZero();
        return result.out();
    }

    /** Deletes what a dry run has selected, and returns the job's id. */
    String deleteFailed(String selection) throws InterruptedException {
        String delete = "delete-failed --json " + selection;
        String code = new JSONObject(run(delete + " --dry-run")).getString("confirm");
        return new JSONObject(run(delete + " --confirm " + code)).getString("id");
    }

    Result attempt(String command) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] words = Stream.concat(Stream.of(command.split(" ")),
                Stream.of("--url", url, "--user", user, "--password-file", password.toString())).toArray(String[]::new);
        int code = new CommandTree().execute(new PrintStream(out), new PrintStream(err), words);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private HttpRequest.Builder request(String path) throws IOException {
        byte[] login = (user + ":" + Files.readString(password)).getBytes(StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(URI.create(url + path)).timeout(DeadLettersContract.LONGEST)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
