# The image of the store, for k8s/store. It also has the command raft-config. In the root of the repository:
#   ./mvnw package -Dquickly -pl store -am
#   docker build -t registry.example.com/raft-config:1 store
FROM registry.access.redhat.com/ubi9/openjdk-25-runtime:1.24
USER 185
COPY --chown=185 target/quarkus-app/ /deployments/
COPY --chown=185 jvm.options archive-classes /deployments/
COPY --chmod=755 target/cli/ /usr/local/bin/
ENV JAVA_APP_JAR=/deployments/quarkus-run.jar RAFT_CONFIG_STORE=http://localhost:8080
RUN sh /deployments/archive-classes
ENV JAVA_OPTS_APPEND="@/deployments/jvm.options -XX:SharedArchiveFile=/deployments/store.jsa"
EXPOSE 8080 7420 7431
ENTRYPOINT ["/opt/jboss/container/java/run/run-java.sh"]
