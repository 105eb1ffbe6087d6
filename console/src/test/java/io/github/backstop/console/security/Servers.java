// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.LoginServlet;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.Journal;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The login filters of two servers with one database, one realm and one clock. Each request goes to the next. */
final class Servers implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    final Map<String, Set<String>> users = new ConcurrentHashMap<>();
    Journal journal;
    volatile boolean registryAnswers = true;
    volatile LoginRealm realm = LoginRealm.DEFAULT;
    private final List<LoginFilter> filters = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Instant now = Instant.now();

    static Journal openJournal() throws IOException {
        Journal opened = Journal.inDirectory(Files.createTempDirectory(Path.of("target"), "journal"),
                MBeanServerFactory.newMBeanServer());
        await().until(() -> opened.status().available());
        return opened;
    }

    /** Each setting is {@code name=value}, without the prefix. */
    static Properties properties(String... settings) {
        Properties system = new Properties();
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            system.setProperty(LoginSettings.PREFIX + pair[0], pair[1]);
        }
        return system;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        journal = openJournal();
    }

    void start(String... settings) {
        start(journal, settings);
    }

    void start(Journal database, String... settings) {
        for (int i = 0; i < 2; i++) {
            LoginFilter filter = new LoginFilter();
            filter.logins = new Logins(properties(settings), database, () -> now, new Registry());
            filters.add(filter);
        }
    }

    private final class Registry implements UserRegistry {
        @Override
        public Optional<Entry> find(String realmName, String user) {
            return Optional.of(users.containsKey(user) ? new Entry(true, List.copyOf(users.get(user))) : Entry.ABSENT)
                    .filter(entry -> registryAnswers);
        }

        @Override
        public LoginRealm realmOfLogin() {
            return realm;
        }
    }

    void advance(Duration time) {
        now = now.plus(time);
    }

    /** Makes the next request go to the same server as the last. */
    void stay() {
        requests.incrementAndGet();
    }

    /** A request that passes is answered with its caller's name and roles, and for the API's session with the token. */
    Http send(Http http) {
        try {
            filters.get(requests.getAndIncrement() % 2).doFilter(http.realm(users::get).request(), http.response(),
                    (request, response) -> serve(http));
        } catch (IOException | ServletException e) {
            throw new AssertionError(e);
        }
        return http;
    }

    private static void serve(Http http) throws IOException, ServletException {
        if (http.request().getServletPath().startsWith("/log")) {
            new LoginServlet().service(http.request(), http.response());
        } else if ("/session".equals(http.request().getPathInfo())) {
            http.body.write(ConsoleSession.of(http.request()).tokenOfLogin());
        } else {
            Caller caller = Caller.of(http.request());
            http.body.write(caller.at(http.request()) + ": " + caller.roles().description());
        }
    }

    Http logIn(String user) {
        Http form = send(Http.get("/login", null));
        return send(Http.post("/login", null).inSessionOf(form).parameter("user", user).parameter("password", "right")
                .parameter("token", token(form)));
    }

    Http read(Http login) {
        return send(Http.get("/api", "/ports").inSessionOf(login));
    }

    Http change(Http login) {
        return send(Http.post("/api", "/ports/a/stop").inSessionOf(login).header(ConsoleSession.HEADER, token(login)));
    }

    static String token(Http http) {
        return SessionKey.parse(http.cookie("BACKSTOP")).token();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        filters.forEach(LoginFilter::destroy);
        filters.clear();
        users.clear();
        registryAnswers = true;
        realm = LoginRealm.DEFAULT;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        journal.close();
    }
}
