package io.quarkiverse.raftconfig.runtime.schema;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

import org.eclipse.microprofile.config.spi.Converter;

import io.quarkus.runtime.ImageMode;
import io.smallrye.common.net.Inet;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Replaces the converters that query a name server, or load and initialize a class, while a value is checked: a user who writes
 * a property must not be able to cause that. The converted values are only stand-ins for the real ones.
 */
public final class SideEffectFreeConverters {
    private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?");

    /** No top-level domain is a number, so this is a wrong address. */
    private static final Pattern ENDS_WITH_NUMBER = Pattern.compile("(.*\\.)?\\d+\\.?");

    private SideEffectFreeConverters() {
    }

    /** Whether it is one of these types, or an array of one. */
    static boolean include(Class<?> type) {
        return type.isArray() ? include(type.getComponentType()) : type == InetAddress.class || type == Class.class;
    }

    /** Only the syntax of a host name is checked. */
    private static Converter<InetAddress> address() {
        return value -> {
            String text = value.strip();
            if (text.isEmpty()) {
                return null;
            }
            InetAddress address = Inet.parseInetAddress(text);
            if (address != null) {
                return address;
            } else if (!HOST.matcher(text).matches() || ENDS_WITH_NUMBER.matcher(text).matches()) {
                throw new IllegalArgumentException("neither an address nor a host name");
            }
            try {
                return InetAddress.getByAddress(text, new byte[] { 0, 0, 0, 0 });
            } catch (UnknownHostException e) {
                throw new AssertionError("four bytes are an address", e);
            }
        };
    }

    /** The class must be there, but is not loaded. */
    private static Converter<Class<?>> type(ClassLoader application) {
        return value -> {
            String text = value.strip();
            if (text.isEmpty()) {
                return null;
            } else if (!has(application, text)) {
                throw new IllegalArgumentException("no class has this name");
            }
            return Object.class;
        };
    }

    /** A native executable has no class files. There {@code Class.forName} runs no code, and finds only registered classes. */
    private static boolean has(ClassLoader application, String name) {
        if (ImageMode.current() == ImageMode.JVM) {
            return application.getResource(name.replace('.', '/') + ".class") != null;
        }
        try {
            Class.forName(name, false, application);
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** A configuration that {@code builder} makes checks these types without converting them. */
    @SuppressWarnings({ "unchecked", "rawtypes" })
    public static SmallRyeConfigBuilder in(SmallRyeConfigBuilder builder, ClassLoader application) {
        return builder.withConverter(InetAddress.class, Integer.MAX_VALUE, address())
                .withConverter(Class.class, Integer.MAX_VALUE, (Converter) type(application));
    }
}
