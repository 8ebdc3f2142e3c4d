package io.quarkiverse.raftconfig.rest;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.SortedSet;
import java.util.TreeSet;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;

/** The operations of the API. */
public final class ApiOperations {
    private ApiOperations() {
    }

    /** Such as {@code GET /raft-config/v1/status}, if {@code below} is {@code /raft-config/v1}. */
    public static SortedSet<String> all(String below) {
        SortedSet<String> operations = new TreeSet<>();
        for (Method method : ApiResource.class.getDeclaredMethods()) {
            Path path = method.getAnnotation(Path.class);
            if (path != null) {
                operations.add(verb(method) + " " + below + "/" + path.value());
            }
        }
        return operations;
    }

    private static String verb(Method method) {
        for (Annotation annotation : method.getAnnotations()) {
            HttpMethod verb = annotation.annotationType().getAnnotation(HttpMethod.class);
            if (verb != null) {
                return verb.value();
            }
        }
        throw new IllegalStateException(method + " has a path, and no HTTP method");
    }
}
