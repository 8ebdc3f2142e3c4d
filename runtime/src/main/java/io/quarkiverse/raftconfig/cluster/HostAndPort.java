package io.quarkiverse.raftconfig.cluster;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.raft.codec.MembershipCodec;

/**
 * The address of a node; as text it has at most {@link MembershipCodec#ADDRESS_BYTES_MAX} bytes.
 *
 * @param host a name or a numeric address, without the brackets of IPv6
 */
public record HostAndPort(String host, int port) {
    /** A {@code %} stands before the zone of an IPv6 address. */
    private static final Pattern ADDRESS = Pattern
            .compile("(?:([A-Za-z0-9._%-]{1,253})|\\[([A-Za-z0-9._%:-]{1,64})]):([0-9]{1,5})");

    /** Also accepts an IPv6 address in brackets, as written in settings. */
    public HostAndPort {
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
    }

    /** Whether {@link #parse} accepts it. */
    public static boolean isValid(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches() && isPort(Integer.parseInt(parts.group(3)));
    }

    /**
     * @param address {@code host:port} or {@code [ipv6]:port}
     * @throws IllegalArgumentException if it has another form; the message does not repeat it
     */
    public static HostAndPort parse(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || !isPort(Integer.parseInt(parts.group(3)))) {
            throw new IllegalArgumentException(
                    "an address is host:port with a port from 1 to 65535, and an IPv6 address in brackets");
        }
        String name = parts.group(1);
        return new HostAndPort(name == null ? parts.group(2) : name, Integer.parseInt(parts.group(3)));
    }

    /**
     * The host as written in a URI (RFC 3986, section 3.2.2): an IPv6 address in brackets, without its zone, which has no
     * meaning on another machine (RFC 6874).
     */
    public String uriHost() {
        int zone = host.indexOf('%');
        return isIpv6() ? "[" + (zone < 0 ? host : host.substring(0, zone)) + "]" : host;
    }

    /** In the form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return (isIpv6() ? "[" + host + "]" : host) + ":" + port;
    }

    private boolean isIpv6() {
        return host.indexOf(':') >= 0;
    }

    private static boolean isPort(int port) {
        return port >= 1 && port <= 65_535;
    }
}
