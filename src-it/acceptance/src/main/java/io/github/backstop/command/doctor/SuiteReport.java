// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.MQConstants;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.formats.internal.BuildVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.json.JSONObject;

/** Prints each result as it comes, and keeps a copy without secrets, user names or hosts. */
final class SuiteReport {
    private static final Pattern ADAPTER_VERSION = Pattern.compile("<resourceadapter-version>([^<]+)");

    private final SupportReport support;
    private final List<String> lines = new ArrayList<>();
    private int passed;
    private int notPassed;
    private int notes;

    SuiteReport(Map<String, String> connection) {
        support = new SupportReport(connection);
        print("Backstop " + BuildVersion.text() + ", IBM's client " + support.environment().get("client") + ", Java "
                + Runtime.version() + ", " + System.getProperty("os.name"));
    }

    void describe(MQQueueManager manager) throws MQException {
        support.describe(manager);
        JSONObject found = support.environment();
        print("Queue manager: command level " + found.get("commandLevel") + ", "
                + MQConstants.lookup(found.getInt("platform"), "MQPL_(?!NATIVE|AIX).*") + ", CCSID "
                + found.get("ccsid"));
    }

    void describe(Path adapter) throws IOException {
        try (ZipFile rar = new ZipFile(adapter.toFile())) {
            ZipEntry descriptor = rar.getEntry("META-INF/ra.xml");
            Matcher version = ADAPTER_VERSION.matcher(descriptor == null ? ""
                    : new String(rar.getInputStream(descriptor).readAllBytes(), StandardCharsets.UTF_8));
            print("IBM's adapter: " + (version.find() ? version.group(1).strip() : "its ra.xml names no version"));
        } catch (IOException e) {
            throw new IOException("ibm.rar " + adapter + " cannot be read: " + e, e);
        }
    }

    /** Unlike doctor, the suite also fails for a warning, and for a probe that could not be tried. */
    void require(Finding finding) {
        if (finding.status() == Finding.Status.OK) {
            passed++;
            print("PASS", finding);
        } else {
            notPassed++;
            print(finding.isUntried() ? "UNTRIED" : "FAIL", finding);
        }
    }

    /** Says what does not apply to this set-up. */
    void note(Finding finding) {
        notes++;
        print("NOTE", finding);
    }

    boolean hasPassed() {
        return notPassed == 0;
    }

    void write(Path file) throws IOException {
        print("Passed: " + passed + ", not passed: " + notPassed + ", notes: " + notes);
        Files.write(file, lines);
        System.out.println("The report is in " + file);
    }

    private void print(String result, Finding finding) {
        String start = "%-8s%s: ".formatted(result, finding.subject());
        lines.add(SafeText.line(start + support.hide(finding.text())));
        System.out.println(SafeText.line(start + finding.text()));
        finding.mqsc().forEach(command -> System.out.println("          " + SafeText.line(command)));
    }

    private void print(String line) {
        lines.add(SafeText.line(line));
        System.out.println(SafeText.line(line));
    }
}
