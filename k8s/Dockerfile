# An image of the application that starts in about half the time, because it has an archive of the application's classes. The
# archive works only with the JVM and the files that it was made with, so it is made in the image: the application starts as in
# an integration test, without a store, and gets some requests. "Start faster" in docs/how-to/followers.md shows the same without
# a container.
#
# The application needs quarkus-raft-config-embedded or -client, which have the health checks. In its directory:
#   ./mvnw package -Dquarkus.package.jar.type=aot-jar
#   docker build -f Dockerfile -t shop .
# With quarkus.http.root-path=/shop, add --build-arg ROOT_PATH=/shop. Without it, the archive lacks the classes of writes.
FROM registry.access.redhat.com/ubi9/openjdk-25-runtime:1.24
# Without UseCompressedOops, the size of pointers depends on the memory of the machine, and the JVM ignores an archive with another.
# Before Java 25.0.5, cached machine code can crash on another processor than that of the build (JDK-8388703).
ENV SAME_JVM="-XX:+UseCompressedOops -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching"
ARG ROOT_PATH=""
USER 185
COPY --chown=185 target/quarkus-app/ /deployments/
ENV JAVA_APP_JAR=/deployments/quarkus-run.jar
# If the application needs a database or another service to start, add settings that make it start without.
# Any answer shows that it has started: the health checks may be on the management port.
RUN export QUARKUS_RAFT_CONFIG_NODE_ID= QUARKUS_RAFT_CONFIG_DATA_DIR=/tmp/node QUARKUS_RAFT_CONFIG_JOIN= QUARKUS_HTTP_PORT=8080 no_proxy=localhost \
    && { JAVA_OPTS_APPEND="$SAME_JVM -XX:AOTCacheOutput=/deployments/app.aot -Xlog:aot=error -Draft-config.integration-test=true" /opt/jboss/container/java/run/run-java.sh & } \
    && curl -sS -o /dev/null --retry 300 --retry-delay 1 --retry-connrefused "http://localhost:8080$ROOT_PATH/q/health/ready" \
    && curl -sS -o /dev/null -X PUT -H 'Content-Type: text/plain' -d 1 "http://localhost:8080$ROOT_PATH/raft-config/v1/properties/archive.[1-300]" \
    && kill $! && { wait $! || [ $? = 143 ]; } \
    && ls -l /deployments/app.aot && rm -rf /tmp/node
ENV JAVA_OPTS_APPEND="$SAME_JVM -XX:AOTCache=/deployments/app.aot -Dquarkus.http.host=0.0.0.0 -Djava.util.logging.manager=org.jboss.logmanager.LogManager"
EXPOSE 8080 7420
ENTRYPOINT ["/opt/jboss/container/java/run/run-java.sh"]
