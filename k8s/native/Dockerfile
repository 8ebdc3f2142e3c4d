# An image with the native executable of the application, and no JVM. The executable must be for Linux, and for a C library that
# is not newer than that of this image. Quarkus' container build creates such an executable. In the directory of the application:
#   ./mvnw package -Dquarkus.native.enabled=true -Dquarkus.native.container-build=true
#   docker build -f Dockerfile -t shop .
FROM registry.access.redhat.com/ubi9/ubi-minimal:9.7
WORKDIR /work
COPY --chmod=0755 target/*-runner /work/application
USER 1001
EXPOSE 8080 7420
ENTRYPOINT ["/work/application", "-XX:MaximumHeapSizePercent=50", "-XX:+ExitOnOutOfMemoryError", "-Dquarkus.http.host=0.0.0.0"]
