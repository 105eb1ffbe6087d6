// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Metrics as OpenMetrics 1.0 or Prometheus text 0.0.4. Write each family with all its samples before the next. */
final class OpenMetrics {

    static final String CONTENT_TYPE = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    static final String PROMETHEUS_CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final StringBuilder text = new StringBuilder();
    private String family;
    private String suffix;
    private final boolean prometheusText;

    OpenMetrics() {
        this(false);
    }

    /** @param prometheusText the older format, which has the same samples but no state sets, units or end marker */
    OpenMetrics(boolean prometheusText) {
        this.prometheusText = prometheusText;
    }

    /** @param name without the suffix {@code _total} */
    void counter(String name, String help) {
        begin(name, "counter", "", help, "_total");
    }

    /** @param unit empty, or what the name ends with */
    void gauge(String name, String unit, String help) {
        begin(name, "gauge", unit, help, "");
    }

    /** Of its samples, the label with the name of the family tells the state. */
    void stateSet(String name, String help) {
        begin(name, prometheusText ? "gauge" : "stateset", "", help, "");
    }

    void histogram(String name, String unit, String help) {
        begin(name, "histogram", unit, help, "");
    }

    /** @param buckets the count of values up to each bound, which ends with {@code +Inf} */
    void observations(Map<String, String> labels, Map<String, Long> buckets, BigDecimal sum) {
        buckets.entrySet().stream().sorted(Comparator.comparingDouble(bucket ->
                Double.parseDouble(bucket.getKey().replace("+Inf", "Infinity")))).forEach(bucket -> {
                    Map<String, String> bounded = new LinkedHashMap<>(labels);
                    bounded.put("le", bucket.getKey());
                    sample("_bucket", bounded, bucket.getValue().toString());
                });
        sample("_count", labels, buckets.get("+Inf").toString());
        sample("_sum", labels, sum.toPlainString());
    }

    private void begin(String name, String type, String unit, String help, String samples) {
        family = name;
        suffix = samples;
        String described = prometheusText ? name + samples : name;
        line("# TYPE " + described + " " + type);
        if (!unit.isEmpty() && !prometheusText) {
            line("# UNIT " + name + " " + unit);
        }
        line("# HELP " + described + " " + escaped(help));
    }

    void sample(Map<String, String> labels, long value) {
        sample(suffix, labels, Long.toString(value));
    }

    private void sample(String ending, Map<String, String> labels, String value) {
        StringBuilder line = new StringBuilder(family).append(ending).append('{');
        String separator = "";
        for (Map.Entry<String, String> label : labels.entrySet()) {
            line.append(separator).append(label.getKey()).append("=\"").append(escaped(label.getValue())).append('"');
            separator = ",";
        }
        line(line.append("} ").append(value).toString());
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\n", "\\n").replace("\"", "\\\"");
    }

    /** The whole. */
    @Override
    public String toString() {
        return prometheusText ? text.toString() : text + "# EOF\n";
    }
}
