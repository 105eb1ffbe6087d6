// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import io.github.backstop.qmgr.command.Statement.Parameter;
import io.github.backstop.qmgr.queue.Attribute;
import io.github.backstop.qmgr.queue.ObjectType;
import io.github.backstop.qmgr.security.AddressPattern;
import io.github.backstop.qmgr.security.CipherSpec;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses one statement of a start-up script, leaving out what is {@link NotEmulated}. A security setting that cannot be
 * checked is never left out: it is stored, and the clients that it concerns are refused.
 */
final class StartupParser {

    private static final Pattern INSERT = Pattern.compile("\\+\\w+\\+");
    private static final Set<String> OTHER_PROTOCOLS = Set.of("AMQP", "MQTT");
    private static final Set<String> OTHER_TRANSPORTS = Set.of("NETBIOS", "SPX");
    private static final Set<String> PLACEHOLDER = Set.of("CHLTYPE", "DESCR", "REPLACE", "NOREPLACE");

    private final BiConsumer<ScriptMessage, String> warnings;
    private final String verb;
    private final String object;
    private final Statement statement;

    StartupParser(Statement written, String queueManager, BiConsumer<ScriptMessage, String> warnings) {
        this.warnings = warnings;
        this.verb = CommandParser.VERBS.getOrDefault(written.verb().folded(), written.verb().folded());
        String noun = written.noun().folded();
        this.object = Stream.of(ObjectType.values()).filter(type -> type.synonym().equals(noun)).map(Enum::name)
                .findFirst().orElse(noun);
        this.statement = object.equals("CHANNEL") ? withInsert(written, queueManager) : written;
    }

    /** Returns the command, or nothing if it is skipped. */
    Optional<Command> parse() {
        String reason = reasonToSkip();
        if (reason == null) {
            return Optional.of(secured(statement.with(statement.parameters().stream().map(this::emulated)
                    .flatMap(Optional::stream).toList())));
        }
        warnings.accept(ScriptMessage.COMMAND_SKIPPED, verb + " " + subject() + ": " + reason);
        if (verb.equals("DEFINE") && isOtherProtocol()) {
            // The name stays taken, or a client could have a server-connection channel auto-defined under it.
            return Optional.of(CommandParser.parse(statement.with(statement.parameters().stream()
                    .filter(parameter -> PLACEHOLDER.contains(parameter.keyword().folded())).toList())));
        }
        return Optional.empty();
    }

    private String reasonToSkip() {
        if (NotEmulated.isCommand(verb, object)) {
            return switch (object) {
                case "SERVICE" -> "no program is run";
                case "POLICY" -> "messages are neither signed nor encrypted";
                default -> "the command is not emulated";
            };
        }
        if (isOtherProtocol()) {
            return statement.value("CHLTYPE") + " is not emulated";
        }
        return switch (object) {
            case "CHANNEL" -> unknownInsert();
            case "LISTENER" -> isOtherListener() ? "the queue manager listens on its own TCP port only" : null;
            case "SUB" -> name().equals("SYSTEM.DEFAULT.SUB") ? "the defaults of subscriptions are fixed" : null;
            case "QMGR" -> verb.equals("REFRESH") && statement.value("TYPE").matches("CONFIGEV|EARLY|EXPIRY")
                    ? "TYPE(" + statement.value("TYPE") + ") is not emulated" : null;
            default -> null;
        };
    }

    private boolean isOtherProtocol() {
        return object.equals("CHANNEL") && OTHER_PROTOCOLS.contains(statement.value("CHLTYPE"));
    }

    private boolean isOtherListener() {
        return OTHER_TRANSPORTS.contains(statement.value("TRPTYPE"))
                || statement.parameters().stream().anyMatch(each -> each.keyword().folded().equals("TPNAME"))
                || (statement.name() == null && verb.matches("START|STOP"));
    }

    private String unknownInsert() {
        Matcher insert = INSERT.matcher(name() + " " + statement.value("CLUSTER"));
        return insert.find() && statement.value("CHLTYPE").startsWith("CLUS")
                ? insert.group() + " has no value, because automatic clusters are not emulated" : null;
    }

    private Optional<Parameter> emulated(Parameter parameter) {
        if (parameter.values() == null || parameter.values().isEmpty()) {
            return Optional.of(parameter);
        }
        String keyword = parameter.keyword().folded();
        String value = parameter.values().get(0).folded();
        String setting = keyword + "(" + value + ")";
        boolean anyValue = NotEmulated.isAttribute(object, keyword)
                || (keyword.equals("PUTAUT") && statement.value("CHLTYPE").equals("SVRCONN"));
        if (anyValue || NotEmulated.isAttribute(object, setting)) {
            if (!value.isBlank()) {
                // The value may be a password.
                warnings.accept(ScriptMessage.ATTRIBUTE_SKIPPED,
                        (anyValue ? keyword : setting) + " of " + object + " is skipped");
            }
            return Optional.empty();
        }
        String nearest = NotEmulated.nearestValue(setting);
        if (nearest != null) {
            warnings.accept(ScriptMessage.ATTRIBUTE_SKIPPED, setting + " is read as " + nearest);
            return Optional.of(Parameter.of(keyword, nearest, parameter.keyword().line()));
        }
        if (parameter.values().size() > 1 && NotEmulated.isList(keyword)) {
            warnings.accept(ScriptMessage.ATTRIBUTE_SKIPPED, "only the first value of " + keyword + " is stored");
            return Optional.of(new Parameter(parameter.keyword(), parameter.values().subList(0, 1)));
        }
        return Optional.of(parameter);
    }

    /** The strict parser refuses these settings, so it checks the rest of the command with a neutral value. */
    private Command secured(Statement rest) {
        String address = rest.value("ADDRESS");
        if (verb.equals("SET") && new AddressPattern(address).isHostName()
                && !rest.value("ACTION").startsWith("REMOVE")) {
            Command.SetRecord rule = (Command.SetRecord) CommandParser.parse(replacing(rest, "ADDRESS", "*"));
            rule.values().put("ADDRESS", address);
            if (new AddressPattern(address).needsLookup()) {
                closed("host names are not looked up, so ADDRESS(" + address + ") refuses clients from any address");
            }
            return rule;
        }
        if (!verb.equals("DEFINE") && !verb.equals("ALTER")) {
            return CommandParser.parse(rest);
        }
        if (!rest.value("SSLCRLNL").isEmpty()) {
            closed("revocation (SSLCRLNL) is not checked, so clients that present a certificate are refused");
        }
        if (!rest.value("SCYEXIT").isEmpty() && rest.value("CHLTYPE").matches("SVRCONN|RCVR")) {
            closed("SCYEXIT is not run, so a queue manager with users refuses the channel's clients");
        }
        String cipher = rest.value("SSLCIPH");
        if (!rest.value("CHLTYPE").equals("SVRCONN") || !CipherSpec.unavailable(cipher)) {
            return CommandParser.parse(rest);
        }
        Command channel = CommandParser.parse(replacing(rest, "SSLCIPH", "ANY"));
        (channel instanceof Command.Define define ? define.values() : ((Command.Alter) channel).values())
                .put(Attribute.SSLCIPH, cipher);
        closed("SSLCIPH(" + cipher + ") is not supported, so the channel's clients are refused");
        return channel;
    }

    private void closed(String detail) {
        warnings.accept(ScriptMessage.ACCESS_CLOSED, subject() + ": " + detail);
    }

    private String name() {
        return statement.name() == null ? "" : statement.name().folded();
    }

    private String subject() {
        return statement.name() == null ? object : object + "(" + name() + ")";
    }

    private static Statement replacing(Statement statement, String keyword, String value) {
        return statement.with(statement.parameters().stream()
                .map(each -> each.keyword().folded().equals(keyword) && each.value() != null
                        ? Parameter.of(keyword, value, each.keyword().line()) : each).toList());
    }

    private static Statement withInsert(Statement statement, String queueManager) {
        return new Statement(statement.verb(), statement.noun(), withInsert(statement.name(), queueManager),
                statement.parameters().stream().map(each -> each.values() == null ? each : new Parameter(each.keyword(),
                        each.values().stream().map(value -> withInsert(value, queueManager)).toList())).toList());
    }

    private static Token withInsert(Token token, String queueManager) {
        return token == null || !token.folded().contains("+QMNAME+") ? token
                : new Token(Token.Kind.QUOTED, token.folded().replace("+QMNAME+", queueManager), token.line());
    }
}
