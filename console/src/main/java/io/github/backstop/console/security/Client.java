// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The far end of a request: the peer of the connection or, if that is a trusted proxy, its client.
 *
 * @param host  the console's name and port as the client knows them
 * @param local whether the client, and any proxy before this server, is on this server's host
 */
record Client(String address, boolean secure, String host, boolean local) {

    private static final String ATTRIBUTE = Client.class.getName();

    static Client of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof Client known ? known
                : new Client(request.getRemoteAddr(), request.isSecure(), request.getHeader("Host"),
                        isLocal(request.getRemoteAddr(), request) && !relaysClearText(request));
    }

    /** Lets {@link #of} return the client that a trusted proxy names. */
    static void resolve(HttpServletRequest request, TrustedProxies proxies) {
        Client peer = of(request);
        if (!proxies.contains(peer.address)) {
            return;
        }
        // Each proxy appends its peer. Whatever stands before the first untrusted address may be forged.
        List<String> hops = values(request, "X-Forwarded-For");
        String address = peer.address;
        for (int i = hops.size() - 1; i >= 0 && proxies.contains(address); i--) {
            String hop = withoutPort(hops.get(i));
            if (TrustedProxies.literal(hop).isEmpty()) {
                break;
            }
            address = hop;
        }
        request.setAttribute(ATTRIBUTE, new Client(address,
                first(request, "X-Forwarded-Proto").map("https"::equalsIgnoreCase).orElse(peer.secure),
                first(request, "X-Forwarded-Host").orElse(peer.host), peer.local && isLocal(address, request)));
    }

    String origin() {
        return (secure ? "https://" : "http://") + host;
    }

    /** Believes a proxy that is not listed, because these headers can only cause a refusal. */
    private static boolean relaysClearText(HttpServletRequest request) {
        return first(request, "X-Forwarded-Proto").filter("https"::equalsIgnoreCase).isEmpty()
                && values(request, "X-Forwarded-For").stream().anyMatch(hop -> !isLocal(withoutPort(hop), request));
    }

    private static String withoutPort(String hop) {
        return hop.replaceFirst("^([\\d.]+|\\[.*]):\\d+$", "$1");
    }

    private static boolean isLocal(String address, HttpServletRequest request) {
        return address.equals(request.getLocalAddr())
                || TrustedProxies.literal(address).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    private static Optional<String> first(HttpServletRequest request, String header) {
        return values(request, header).stream().findFirst();
    }

    private static List<String> values(HttpServletRequest request, String header) {
        Enumeration<String> lines = request.getHeaders(header);
        return Collections.list(lines).stream().flatMap(line -> Stream.of(line.split(","))).map(String::strip)
                .filter(value -> !value.isEmpty()).toList();
    }
}
