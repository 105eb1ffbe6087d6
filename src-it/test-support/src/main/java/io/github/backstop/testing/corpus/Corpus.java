// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import io.github.backstop.testing.corpus.Form.CodePage;
import io.github.backstop.testing.corpus.Form.Header;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** Generates orders from a seed. */
public final class Corpus {
    /** As in IBM's ids, which begin with the queue manager's name. */
    private static final String ID_START =
            "ID:" + HexFormat.of().formatHex("AMQ QM1         ".getBytes(StandardCharsets.US_ASCII));
    /** Replies to consecutive messages can differ only in bytes that look like padding. */
    private static final List<String> CORRELATION_IDS = List.of("", "", ID_START + "6772a3e5c1400900",
            ID_START + "6772a3e5c1400920", ID_START + "6772a3e5c1402020", "cart-1", "cart-12");
    private static final List<String> GROUPS = List.of("", "", "CART-1", "CART-12");
    /** Of a whole message. Backstop reads 4 KB and 64 KB of one before it asks for the rest. */
    private static final List<Integer> SIZES = List.of(400, 2000, 4094, 4096, 4098, 6000, 6000, 6000, 9000, 12_000,
            65_534, 65_538);
    /** Each owner's first, so that all later ones fit into the buffer that it has left. */
    private static final int LARGEST = 70_000;
    /** Longer messages with one id and put time cannot be told apart. */
    private static final int TWIN_SIZE = 2000;
    private static final Instant START = Instant.parse("2026-03-02T08:00:00Z");

    private final Random random;
    private final List<Order> orders = new ArrayList<>();
    private final Map<Order, List<byte[]>> bodies = new ConcurrentHashMap<>();

    private Corpus(long seed) {
        random = new Random(seed);
    }

    /** Returns at least that many orders, which are sent to the owners' queues. */
    public static Corpus of(long seed, int count, String... owners) {
        Corpus corpus = new Corpus(seed);
        for (String owner : owners) {
            corpus.add(corpus.envelope(owner), LARGEST, List.of(Header.SMALL));
        }
        for (int run = 0; corpus.orders.size() < count; run++) {
            String owner = owners[run % owners.length];
            if (run % 7 == 3) {
                corpus.addTwins(owner);
            } else {
                corpus.addOfOneSize(owner);
            }
        }
        return corpus;
    }

    /** Returns them in the order in which they are to be put. */
    public List<Order> orders() {
        return List.copyOf(orders);
    }

    public List<Order> of(String owner) {
        return orders.stream().filter(order -> order.owner().equals(owner)).toList();
    }

    /** Returns the order that a bean has read. */
    public Order withDocument(String document) {
        return orders.stream().filter(order -> order.document().equals(document)).findFirst()
                .orElseThrow(() -> unknown(document));
    }

    /** Returns the order with whose body the bytes end. */
    public Order withBody(byte[] data) {
        for (Order order : orders) {
            if (bodies.computeIfAbsent(order, Order::bodies).stream().anyMatch(body -> endsWith(data, body))) {
                return order;
            }
        }
        throw unknown(new String(data, StandardCharsets.UTF_8));
    }

    private static boolean endsWith(byte[] data, byte[] end) {
        return data.length >= end.length
                && Arrays.equals(data, data.length - end.length, data.length, end, 0, end.length);
    }

    private static AssertionError unknown(String text) {
        return new AssertionError("No order has these " + text.length() + " characters: "
                + (text.length() < 200 ? text : text.substring(0, 100) + " ... " + text.substring(text.length() - 60)));
    }

    private void addOfOneSize(String owner) {
        int size = any(SIZES);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            add(envelope(owner), size, List.of(Header.NONE, Header.SMALL, Header.SMALL, Header.LARGE));
        }
    }

    /** A router that passes the context gives different messages one id and put time. */
    private void addTwins(String owner) {
        Envelope shared = envelope(owner);
        add(shared, TWIN_SIZE, List.of(Header.NONE, Header.SMALL));
        add(shared, TWIN_SIZE, List.of(Header.NONE, Header.SMALL));
    }

    private Envelope envelope(String owner) {
        return new Envelope(owner, ID_START + "6772a3e5c1" + HexFormat.of().toHexDigits(orders.size(), 6),
                START.plusSeconds(orders.size()), any(List.of(0, 4, 4, 9)), any(CORRELATION_IDS));
    }

    private void add(Envelope envelope, int size, List<Header> headers) {
        int number = 1001 + orders.size();
        String customer = any(Words.CUSTOMERS);
        Form form = form(any(headers), customer);
        Order empty = new Order(number, envelope, form, document(number, customer, 0), customer,
                form.hasProperties() && random.nextBoolean(), form.hasProperties() ? any(GROUPS) : "",
                any(List.of(Failure.values())));
        int characters = (size - empty.data().length) / (form.codePage() == CodePage.UTF_16 ? 2 : 1);
        orders.add(new Order(number, envelope, form, document(number, customer, Math.max(0, characters)), customer,
                empty.urgent(), empty.group(), empty.failure()));
    }

    private Form form(Header header, String customer) {
        // Only an MQRFH2 can name the other types.
        Body body = any(header == Header.NONE ? List.of(Body.TEXT, Body.BYTES) : List.of(Body.values()));
        CodePage codePage = any(List.of(CodePage.values()));
        boolean fits = body != Body.OBJECT && codePage.charset().newEncoder().canEncode(customer);
        return new Form(body, fits ? codePage : CodePage.UTF_8, header);
    }

    private static String document(int number, String customer, int filling) {
        StringBuilder lines = new StringBuilder();
        while (lines.length() < filling) {
            int offset = lines.length();
            lines.append(number).append('+').append(offset).append(' ');
        }
        return "ORD-" + number + ": " + lines.substring(0, filling) + " for " + customer + ".";
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
