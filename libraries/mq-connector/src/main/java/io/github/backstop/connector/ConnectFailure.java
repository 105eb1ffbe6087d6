// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.constants.MQConstants;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A failure to connect whose message, unlike that of a plain MQException, says what is wrong. It has no secrets. */
public final class ConnectFailure extends MQException {
    private static final long serialVersionUID = 1L;
    private static final Set<Integer> UNREACHABLE = Set.of(CMQC.MQRC_HOST_NOT_AVAILABLE,
            CMQC.MQRC_Q_MGR_NOT_AVAILABLE, CMQC.MQRC_STANDBY_Q_MGR, CMQC.MQRC_MODULE_NOT_FOUND);

    private final String explanation;
    private final transient Sentence sentence;

    ConnectFailure(int reason, String explanation) {
        this(reason, Sentence.of(explanation));
    }

    ConnectFailure(int reason, Sentence explanation) {
        super(CMQC.MQCC_FAILED, reason, MqConnector.class.getSimpleName());
        this.explanation = explanation.whole();
        sentence = explanation;
    }

    static ConnectFailure invalid(InvalidPropertyException refused) {
        if (refused.property().equals(SecurityProperties.CIPHER_SUITE.name())) {
            ConnectFailure failure = new ConnectFailure(CMQC.MQRC_UNSUPPORTED_CIPHER_SUITE, refused.sentence());
            failure.initCause(refused); // stops a port, whereas a store that is missing may still arrive
            return failure;
        }
        return new ConnectFailure(CMQC.MQRC_KEY_REPOSITORY_ERROR, refused.sentence());
    }

    static ConnectFailure paused() {
        RefusedLogins.NotSent cause = new RefusedLogins.NotSent();
        ConnectFailure failure = new ConnectFailure(CMQC.MQRC_NOT_AUTHORIZED, cause.getMessage());
        failure.initCause(cause);
        return failure;
    }

    /** IBM's classes for Java give the same bare 2035 for a login as for a queue. */
    static ConnectFailure refusedLogin(Route route, Credentials credentials) {
        return new ConnectFailure(CMQC.MQRC_NOT_AUTHORIZED, "the login at " + route.address()
                + (credentials.isToken() ? " with a token" : credentials.secret().isEmpty() ? " without a password"
                        : " with a password") + " was refused (reason 2035)");
    }

    static ConnectFailure wrongQueueManager(String wanted, String reached) {
        return new ConnectFailure(CMQC.MQRC_Q_MGR_NOT_AVAILABLE, "queue manager " + wanted
                + " is not available. The connection reached " + reached);
    }

    /** Returns a replacement for an exception of the client that hides its cause or may quote a secret. */
    static Optional<ConnectFailure> explain(Exception thrown, Route route, ConnectionConfig config) {
        List<Throwable> causes = LinkedCauses.chain(thrown);
        int reason = reason(thrown);
        if (route instanceof Route.Bindings && (reason == CMQC.MQRC_MODULE_NOT_FOUND
                || causes.stream().anyMatch(UnsatisfiedLinkError.class::isInstance))) {
            return Optional.of(new ConnectFailure(CMQC.MQRC_MODULE_NOT_FOUND, "bindings mode needs IBM's native "
                    + "library mqjbnd, which cannot be loaded. Add its directory to java.library.path, or set "
                    + "transportType=CLIENT"));
        }
        if (route instanceof Route.Table table) {
            String url = table.url().toString();
            if (TableFault.isReason(reason) || !ConnectionProperties.CCDT_URL.show(url).equals(url)) {
                return Optional.of(ofTable(reason, table, thrown));
            }
        }
        String cipher = config.get(SecurityProperties.CIPHER_SUITE);
        if (reason == CMQC.MQRC_UNSUPPORTED_CIPHER_SUITE && !cipher.isEmpty()) {
            return Optional.of(invalid(CipherSuites.unusable(cipher)));
        }
        return MQConstants.lookupReasonCode(reason).matches(".*(JSSE|SSL|CIPHER).*")
                ? Optional.of(ofTls(reason, causes.get(causes.size() - 1))) : Optional.empty();
    }

    /** The cause tells a socket that broke from a certificate that was refused, which have the same reason. */
    private static ConnectFailure ofTls(int reason, Throwable root) {
        ConnectFailure failure = new ConnectFailure(reason,
                Sentence.ofException(root(root), root).between("the TLS connection failed: ", ""));
        if (root instanceof IOException) {
            failure.initCause(root);
        }
        return failure;
    }

    /** Where IBM's JMS client picks the address, its message names the unused default, localhost(1414). */
    static Optional<ConnectFailure> ofWholeTable(Exception thrown, Route route) {
        return route instanceof Route.Table table && table.isWhole()
                ? Optional.of(ofTable(reason(thrown), table, thrown)) : Optional.empty();
    }

    static ConnectFailure ofTable(int reason, Route.Table table, Throwable thrown) {
        String url = table.url().toString();
        String masked = ConnectionProperties.CCDT_URL.show(url);
        String fault = TableFault.describe(reason, table, thrown);
        String words = hide(hide(fault.replace(url, masked), table.url().getUserInfo()), table.url().getQuery());
        return new ConnectFailure(reason, Sentence.ofException(words, thrown)
                .between("cannot connect with channel table " + masked + " (reason " + reason + "): ", ""));
    }

    static String root(Throwable thrown) {
        List<Throwable> causes = LinkedCauses.chain(thrown);
        return causes.get(causes.size() - 1).toString().lines().findFirst().orElse("");
    }

    /**
     * A refusal by one queue manager tells more than the silence of its standby, or than the pause that it began. The
     * earlier one may be null.
     */
    static <E extends Exception> E moreUseful(E earlier, E later) {
        return earlier != null && !UNREACHABLE.contains(reason(earlier))
                && (UNREACHABLE.contains(reason(later)) || RefusedLogins.NotSent.explains(later)) ? earlier : later;
    }

    private static String hide(String text, String secret) {
        return secret == null || secret.isEmpty() ? text : text.replace(secret, "***");
    }

    private static int reason(Exception thrown) {
        return LinkedCauses.chain(thrown).stream().filter(MQException.class::isInstance)
                .map(cause -> ((MQException) cause).getReason()).findFirst().orElse(CMQC.MQRC_UNEXPECTED_ERROR);
    }

    /** Returns the message, with the text of any other exception in a field of its own. */
    public Sentence sentence() {
        return sentence;
    }

    @Override
    public String getMessage() {
        return explanation;
    }
}
