<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>quarkus-raft-config-it-twins</artifactId>
    <packaging>pom</packaging>
    <name>Quarkus Raft Config - Integration Tests - Twins</name>
    <description>One application, built without the extension, with live=safe and with live=all</description>

    <modules>
        <module>plain</module>
        <module>live</module>
    </modules>

    <dependencies>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-rest-jackson</artifactId>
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
            <artifactId>quarkus-cache</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-micrometer</artifactId>
        </dependency>
    </dependencies>

    <profiles>
        <profile>
            <!-- We could not resolve these extensions in the version of the profile twins-on-newer-quarkus. -->
            <id>messaging-and-redis</id>
            <activation>
                <activeByDefault>true</activeByDefault>
            </activation>
            <properties>
                <twins.messaging-and-redis>true</twins.messaging-and-redis>
                <quarkus.cache.shared.type>redis</quarkus.cache.shared.type>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>io.quarkus</groupId>
                    <artifactId>quarkus-messaging</artifactId>
                </dependency>
                <dependency>
                    <groupId>io.quarkus</groupId>
                    <artifactId>quarkus-redis-cache</artifactId>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- Only the application has this version. The extension is built as usual. -->
            <id>twins-on-newer-quarkus</id>
            <properties>
                <quarkus.version>3.37.3</quarkus.version>
                <twins.messaging-and-redis>false</twins.messaging-and-redis>
            </properties>
            <build>
                <directory>${project.basedir}/target/newer-quarkus</directory>
                <plugins>
                    <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <excludes>
                                <exclude>**/Messages.java</exclude>
                            </excludes>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
