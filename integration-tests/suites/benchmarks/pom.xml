<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>quarkus-raft-config-it-benchmarks</artifactId>
    <name>Quarkus Raft Config - Integration Tests - Benchmarks</name>
    <description>JMH for a read, a load program for a cluster. The build compiles them and lets each run for a second</description>

    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-openfeature</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-it-cluster</artifactId>
        </dependency>
        <dependency>
            <groupId>org.openjdk.jmh</groupId>
            <artifactId>jmh-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <configuration>
                    <annotationProcessorPaths combine.children="append">
                        <path>
                            <groupId>org.openjdk.jmh</groupId>
                            <artifactId>jmh-generator-annprocess</artifactId>
                        </path>
                    </annotationProcessorPaths>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>class-path</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <includeTypes>jar</includeTypes>
                            <outputDirectory>${project.build.directory}/lib</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
