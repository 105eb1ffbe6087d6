// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import io.github.backstop.qmgr.queue.ObjectCatalog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs start-up scripts that were written for IBM MQ. All scripts are checked before the first command runs. What is
 * valid but not emulated becomes a warning, as do failures that leave no definition missing or wrong.
 */
public final class ScriptLoader {

    private static final Logger LOG = System.getLogger("io.github.backstop.qmgr");
    private static final Set<CommandFailure> ABSENT = EnumSet.of(CommandFailure.NOT_FOUND,
            CommandFailure.CHANNEL_NOT_FOUND, CommandFailure.TOPIC_NOT_FOUND, CommandFailure.SUBSCRIPTION_NOT_FOUND,
            CommandFailure.CHLAUTH_NOT_FOUND);

    private record Step(Script script, Command command) {
    }

    private final Mqsc mqsc;
    private final ObjectCatalog catalog;
    private final String queueManager;
    private final ScriptErrors errors = new ScriptErrors();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> skippedAttributes = new HashSet<>();

    public ScriptLoader(Mqsc mqsc, ObjectCatalog catalog, String queueManager) {
        this.mqsc = mqsc;
        this.catalog = catalog;
        this.queueManager = queueManager;
    }

    /**
     * Runs the scripts in order, and returns the warnings that it has logged.
     *
     * @throws MqscException with all syntax errors or, if there are none, with all commands that failed
     */
    public List<String> load(List<Script> scripts) {
        Deque<Step> steps = new ArrayDeque<>();
        for (Script script : scripts) {
            Statement.read(script.text(), statement -> new StartupParser(statement, queueManager,
                    (message, detail) -> warn(message, script.locate(statement.verb().line()), detail)).parse()
                    .ifPresent(command -> steps.add(new Step(script, command))),
                    error -> errors.add(script.locate(error)));
        }
        errors.throwIfAny();
        mqsc.asScript(() -> {
            while (!steps.isEmpty()) {
                Step step = steps.remove();
                run(step.script(), step.command());
            }
        });
        warnings.forEach(warning -> LOG.log(Level.WARNING, warning));
        errors.throwIfAny();
        return List.copyOf(warnings);
    }

    private void run(Script script, Command command) {
        try {
            if (command instanceof Command.AlterQueueManager alter) {
                // No client is connected yet, and SSLCRLNL has to be stored for certificates to be refused.
                catalog.alterSettings(alter.values());
            } else {
                mqsc.perform(command);
            }
        } catch (CommandException e) {
            if (Mqsc.logIfRoutine(command, e)) {
                return;
            }
            if (isHarmless(command, e)) {
                warn(ScriptMessage.NOT_DONE, script.locate(command.line()), e.getMessage());
            } else {
                errors.add(script.locate(new MqscException(command.line(), e.object(), e.getMessage())));
            }
        } catch (MqscException e) {
            if (command instanceof Command.Display && e.message() == MqscException.Message.NOT_SUPPORTED) {
                warn(ScriptMessage.COMMAND_SKIPPED, script.locate(command.line()), "DISPLAY: " + e.what());
            } else {
                errors.add(script.locate(e));
            }
        }
    }

    private static boolean isHarmless(Command command, CommandException e) {
        if (command instanceof Command.Define define) {
            // Some system queues have another type on z/OS, and a subscription may rely on a cluster for its queue.
            return e.failure() == CommandFailure.NO_ROUTE || e.failure() == CommandFailure.NAMED_NOT_FOUND
                    || (e.failure() == CommandFailure.WRONG_TYPE && define.name().startsWith("SYSTEM."));
        }
        if (command instanceof Command.Alter alter) {
            // Not for a channel: it could be defined automatically later, without the protection that was meant.
            return e.failure() == CommandFailure.NOT_FOUND && alter.name().startsWith("SYSTEM.");
        }
        return command instanceof Command.Control || ABSENT.contains(e.failure());
    }

    private void warn(ScriptMessage message, String place, String detail) {
        if (message != ScriptMessage.ATTRIBUTE_SKIPPED || skippedAttributes.add(detail)) {
            warnings.add(message.format(place, detail));
        }
    }
}
