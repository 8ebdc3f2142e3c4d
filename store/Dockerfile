# The image of the store, for k8s/store. In the root of the repository:
#   ./mvnw package -Dquickly -pl store -am
#   docker build -t registry.example.com/raft-config:1 store
FROM registry.access.redhat.com/ubi9/openjdk-17-runtime:1.24
USER 185
COPY --chown=185 target/quarkus-app/ /deployments/
ENV JAVA_APP_JAR=/deployments/quarkus-run.jar
EXPOSE 8080 7420 7431
ENTRYPOINT ["/opt/jboss/container/java/run/run-java.sh"]
