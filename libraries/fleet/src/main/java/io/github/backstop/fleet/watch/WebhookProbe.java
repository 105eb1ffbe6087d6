// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import java.net.URI;
import java.time.Instant;

/** Sends a test notification with the settings that the alerts use. It skips the outbox, and is not repeated. */
public final class WebhookProbe {
    private final WatchSettings settings;
    private final String server;

    /** Whether the receiver answered with 2xx, and a sentence with its answer. */
    public record Result(boolean accepted, String text) {
    }

    public WebhookProbe(WatchSettings settings, String server) {
        this.settings = settings;
        this.server = server;
    }

    public Result send(Instant now) {
        if (settings.webhook().isEmpty()) {
            return new Result(false, ("This server has no webhook. Set backstop.webhook.url or "
                    + "backstop.webhook.urlFile, and restart it. " + WatchSettings.problemOfThisServer()).strip());
        }
        URI url = settings.webhook().get();
        Trouble test = new Trouble(new Trouble.Key(Trouble.Kind.TEST, server), true, "",
                "This is a test notification from Backstop on " + server + ". It concerns no queue or message.",
                "", 0);
        Webhook.Answer answer = new Webhook(url).ask(Notification.json(test, server, settings.console(), now), now);
        return new Result(answer.isAccepted(), "The webhook at " + url.getHost()
                + (answer.isAccepted() ? " accepted" : " did not accept") + " the test notification: " + answer.text()
                + "." + (answer.isAccepted() && ChatBodies.isTeams(url)
                        ? " Teams answers before its workflow runs, so look for the card in the channel." : ""));
    }
}
