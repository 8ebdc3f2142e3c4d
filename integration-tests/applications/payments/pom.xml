<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>quarkus-raft-config-it-payments</artifactId>
    <name>Quarkus Raft Config - Integration Tests - Payments</name>
    <description>A stateless service that follows the store, under four names. Only the profile "kubernetes" builds it</description>

    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-rest</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-rest-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-scheduler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-kubernetes</artifactId>
        </dependency>

        <!-- Makes Maven build it first. Only the build of the application uses it. -->
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-client-deployment</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.quarkus</groupId>
                <artifactId>quarkus-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The service of docs/how-to/followers.md. -->
                        <configuration>
                            <properties>
                                <quarkus.package.output-directory>orders/quarkus-app</quarkus.package.output-directory>
                                <quarkus.kubernetes.output-directory>target/orders/kubernetes</quarkus.kubernetes.output-directory>
                                <quarkus.application.name>orders</quarkus.application.name>
                                <quarkus.kubernetes.replicas>2</quarkus.kubernetes.replicas>
                            </properties>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Another one, with a client of the same name. -->
                        <id>billing</id>
                        <goals>
                            <goal>build</goal>
                        </goals>
                        <configuration>
                            <properties>
                                <quarkus.package.output-directory>billing/quarkus-app</quarkus.package.output-directory>
                                <quarkus.kubernetes.output-directory>target/billing/kubernetes</quarkus.kubernetes.output-directory>
                                <quarkus.application.name>billing</quarkus.application.name>
                            </properties>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- A follower that is a StatefulSet. -->
                        <id>archive</id>
                        <goals>
                            <goal>build</goal>
                        </goals>
                        <configuration>
                            <properties>
                                <quarkus.package.output-directory>archive/quarkus-app</quarkus.package.output-directory>
                                <quarkus.kubernetes.output-directory>target/archive/kubernetes</quarkus.kubernetes.output-directory>
                                <quarkus.application.name>archive</quarkus.application.name>
                                <quarkus.kubernetes.deployment-kind>StatefulSet</quarkus.kubernetes.deployment-kind>
                            </properties>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Six followers. Their probes are quicker than the defaults, so they restart sooner. -->
                        <id>kiosk</id>
                        <goals>
                            <goal>build</goal>
                        </goals>
                        <configuration>
                            <properties>
                                <quarkus.package.output-directory>kiosk/quarkus-app</quarkus.package.output-directory>
                                <quarkus.kubernetes.output-directory>target/kiosk/kubernetes</quarkus.kubernetes.output-directory>
                                <quarkus.application.name>kiosk</quarkus.application.name>
                                <quarkus.kubernetes.replicas>6</quarkus.kubernetes.replicas>
                                <quarkus.kubernetes.readiness-probe.period>2s</quarkus.kubernetes.readiness-probe.period>
                                <quarkus.kubernetes.startup-probe.period>2s</quarkus.kubernetes.startup-probe.period>
                                <quarkus.kubernetes.resources.requests.cpu>100m</quarkus.kubernetes.resources.requests.cpu>
                            </properties>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
