// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The addresses whose {@code X-Forwarded-*} headers count. */
record TrustedProxies(List<Network> networks) {

    static final TrustedProxies NONE = new TrustedProxies(List.of());

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(?:" + OCTET + "\\.){3}" + OCTET);
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]+");

    record Network(InetAddress address, int prefix) {

        boolean contains(InetAddress other) {
            return other.getAddress().length == address.getAddress().length && start(other).equals(start(address));
        }

        private BigInteger start(InetAddress of) {
            return new BigInteger(1, of.getAddress()).shiftRight(of.getAddress().length * Byte.SIZE - prefix);
        }
    }

    /** Parses a list such as {@code 10.0.0.0/8, ::1}. */
    static TrustedProxies parse(String list) {
        return new TrustedProxies(Stream.of(list.split(",", -1)).map(String::strip).map(TrustedProxies::network)
                .toList());
    }

    private static Network network(String text) {
        String[] parts = text.split("/", 2);
        IllegalArgumentException invalid = new IllegalArgumentException(
                "'" + text + "' is neither an IP address nor a network such as 10.0.0.0/8");
        InetAddress address = literal(parts[0]).orElseThrow(() -> invalid);
        int bits = address.getAddress().length * Byte.SIZE;
        if (parts.length == 2 && (!parts[1].matches("\\d{1,3}") || Integer.parseInt(parts[1]) > bits)) {
            throw invalid;
        }
        return new Network(address, parts.length == 2 ? Integer.parseInt(parts[1]) : bits);
    }

    boolean contains(String address) {
        return !networks.isEmpty() && literal(address)
                .filter(known -> networks.stream().anyMatch(network -> network.contains(known))).isPresent();
    }

    /** Never asks DNS: the text may come from a header. */
    static Optional<InetAddress> literal(String text) {
        String bare = text.replaceFirst("^\\[(.*)]$", "$1").replaceFirst("%\\w+$", "");
        try {
            return IPV4.matcher(bare).matches() ? Optional.of(InetAddress.getByName(bare))
                    : IPV6.matcher(bare).matches() ? Optional.of(InetAddress.getByName("[" + bare + "]"))
                    : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
