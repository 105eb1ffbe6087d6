// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.api.http.DeclaredParameter;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No page and no command shows a parameter's name or JSON as its error. New routes and refusals are covered too. */
@Tag("slow")
class RefusalWordingTest {

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final String NAMES = names(".*");
    /** Many names are ordinary words too, so these count only where a sentence uses them as names. */
    private static final Pattern API_TERM = Pattern.compile("\\b(" + names(".*[A-Z].*") + ")\\b|\\b(" + NAMES + ")="
            + "|^(" + NAMES + ") (must|has|is|and|does)|(for|invalid) (" + NAMES + ")(:| ')|parameter '|api/");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z]");
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"";
    private static final Pattern NEW_EXCEPTION =
            Pattern.compile("(?:new \\w+Exception|super)\\((?:" + STRING + "|[^\";])*+;");
    private static final Pattern NAMED_BY_WORDING = Pattern.compile("parameter\\(" + STRING + "\\)");

    private static Stream<Method> resourceMethods() {
        return new ConsoleApi().getClasses().stream().flatMap(type -> Stream.of(type.getMethods()));
    }

    private static String names(String matching) {
        return resourceMethods().flatMap(method -> DeclaredParameter.of(method).stream()).map(DeclaredParameter::name)
                .filter(name -> name.matches(matching)).distinct().collect(Collectors.joining("|"));
    }

    @ParameterizedTest
    @CsvSource({"., false", "../libraries/fleet, false", "../libraries/dead-letter-handler, true"})
    void noExceptionHasAParameterOrOptionInItsOwnText(Path module, boolean hasOwnOptions) throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                NEW_EXCEPTION.matcher(Files.readString(file)).results().map(MatchResult::group)
                        .filter(statement -> !statement.contains("new Wording("))
                        .map(RefusalWordingTest::textOf).forEach(texts::add);
            }
        }

        assertThat(texts).hasSizeGreaterThan(20);
        assertThat(texts.stream().filter(API_TERM.asPredicate())).as("use Wording.parameter").isEmpty();
        assertThat(texts.stream().filter(text -> !hasOwnOptions && OPTION.matcher(text).find())).isEmpty();
    }

    private static String textOf(String statement) {
        return Pattern.compile(STRING).matcher(NAMED_BY_WORDING.matcher(statement).replaceAll("")).results()
                .map(literal -> literal.group().substring(1, literal.group().length() - 1))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"page", "command"})
    void everyBadValueOfEveryRouteIsRefusedInTheAudiencesTerms(String audience) {
        List<String> refusals = new ArrayList<>();
        Route.except("getOpenApi").forEach(route -> badRequests(route).forEach(http -> {
            if (API.send(http.header(Audience.HEADER, audience)).status >= 400) {
                refusals.add(ApiRuntime.json(http).getString("message"));
            }
        }));

        assertThat(refusals).hasSizeGreaterThan(300);
        assertThat(refusals.stream().filter(API_TERM.asPredicate()).distinct()).isEmpty();
        assertThat(refusals.stream().anyMatch(OPTION.asPredicate())).isEqualTo(audience.equals("command"));
    }

    private static Stream<Http> badRequests(Route route) {
        Stream<Http> badValues = resourceMethods().filter(method -> method.getName().equals(route.name()))
                .flatMap(method -> DeclaredParameter.of(method).stream()).map(DeclaredParameter::name)
                .flatMap(name -> Stream.of("", "0", "?".repeat(1001))
                        .map(value -> route.request().parameter(name, value)));
        return Stream.concat(badValues, Stream.of(route.request().parameter("madeUp", "1"),
                ApiRuntime.request(route.method() + " " + route.template().replaceAll("\\{\\w+}", "x"))));
    }

    @ParameterizedTest
    @CsvSource({"program, for most:", "command, for --most:", "page, for \"Message limit\":"})
    void aLimitOfZeroIsNamedAsItWasGiven(String audience, String name) {
        Http http = API.send(Route.named("startRedrive").request().parameter("most", "0")
                .header(Audience.HEADER, audience));

        assertThat(ApiRuntime.json(http).getString("message")).contains(name);
    }

    @Test
    void aParameterIsNeverGivenAnotherOptionThanTheOneThatSendsIt() throws ReflectiveOperationException {
        Class<?> options = Class.forName("io.github.backstop.cli.VerbOption");
        Field flag = options.getDeclaredField("flag");
        Field parameter = options.getDeclaredField("parameter");
        Field.setAccessible(new Field[] {flag, parameter}, true);

        for (Object option : options.getEnumConstants()) {
            String named = Wording.parameter((String) parameter.get(option)).command();
            assertThat(named.startsWith("the ") ? flag.get(option) : named).isEqualTo(flag.get(option));
        }
    }

    @Test
    void aBrowserGetsAPageFromEveryRouteThatRefusesIt() {
        assertThat(Route.except("getOpenApi").filter(route -> route.method().equals("GET"))).allSatisfy(route -> {
            Http http = API.send(route.request().parameter("madeUp", "1").header("Accept", BROWSER));

            assertThat(http.status).isEqualTo(400);
            assertThat(http.answered.get("Content-Type")).startsWith("text/html");
            assertThat(http.body.toString()).contains("<h1>Invalid request</h1>");
        });
    }

    @Test
    void aDownloadOfAMessageThatHasGoneLeadsToItsHistory() {
        Http http = refusedBeforeTheFirstByte("downloadBody", new NoSuchElementException("Message <m1> has gone."));

        assertThat(http.status).isEqualTo(404);
        assertThat(http.body.toString()).contains("Message &lt;m1&gt; has gone.", "\"../../history?messageId=m1\"",
                "\"../../assets/console.css");
    }

    @Test
    void anExportFromAQueueThatRefusesGetsIsAPage() {
        Http http = refusedBeforeTheFirstByte("exportFailedMessages", new PortRefusedException("MQRC_GET_INHIBITED"));

        assertThat(http.status).isEqualTo(409);
        assertThat(http.answered).doesNotContainKey("Content-Disposition");
        assertThat(http.body.toString()).contains("<h1>Request refused</h1>", "MQRC_GET_INHIBITED");
    }

    private static Http refusedBeforeTheFirstByte(String route, RuntimeException refusal) {
        API.failures.streamed = "";
        API.failures.afterStreaming = refusal;
        return API.send(Route.named(route).request().header("Accept", BROWSER));
    }

    @Test
    void aUsersTextIsNotReworded() {
        assertThat(Wording.of("%s: %s", Wording.parameter("dryRun"), "dryRun %s").command())
                .isEqualTo("--dry-run: dryRun %s");
    }
}
