// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.builder;

import io.github.backstop.formats.internal.BuildVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code backstop overlay} command. */
@Command(name = "overlay", mixinStandardHelpOptions = true, versionProvider = OverlayCommand.Version.class,
        description = "Add listener ports to another provider's resource adapter. Needs a JDK.")
public final class OverlayCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "PROVIDER_RAR", description = "The provider's resource adapter.")
    private Path provider;

    @Parameters(index = "1", paramLabel = "BACKSTOP_RAR", description = "The backstop.rar of this version.")
    private Path backstop;

    @Parameters(index = "2", paramLabel = "OUTPUT_RAR", description = "The file to create or replace.")
    private Path target;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        try {
            OverlayBuild.build(provider, backstop, target);
            out.println(json ? new JSONObject().put("written", target.toString()).toString()
                    : OverlayBuild.written(target));
            return 0;
        } catch (RefusedRarException | IOException e) {
            String error = OverlayBuild.refused(provider, e);
            spec.commandLine().getErr().println(error);
            if (json) {
                out.println(new JSONObject().put("error", error));
            }
            return 1;
        }
    }

    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"Backstop " + BuildVersion.text()};
        }
    }
}
