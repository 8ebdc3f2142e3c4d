<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
    </parent>
    <artifactId>quarkus-raft-config-it-app</artifactId>
    <name>Quarkus Raft Config - Integration Tests - App</name>
    <description>A small shop that reads its prices' rules from the replicated configuration</description>

    <properties>
        <!-- quarkus-raft-config-core builds the shop without the HTTP API of the store. -->
        <app.extension>quarkus-raft-config</app.extension>
        <skipExecutable>false</skipExecutable>
        <executable.name>shop</executable.name>
        <for-archive.phase>prepare-package</for-archive.phase>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>${app.extension}</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-rest-jackson</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-smallrye-health</artifactId>
        </dependency>

        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-junit</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.rest-assured</groupId>
            <artifactId>rest-assured</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-deployment</artifactId>
            <type>pom</type>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>io.quarkus</groupId>
                <artifactId>quarkus-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <raft-config.test.time-factor>5</raft-config.test.time-factor>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <systemPropertyVariables>
                        <!-- Members as in production. These do not exist. -->
                        <quarkus.raft-config.members>a=127.0.0.1:1,b=127.0.0.1:2,c=127.0.0.1:3</quarkus.raft-config.members>
                        <!-- Each start gets a temporary directory. -->
                        <quarkus.raft-config.data-dir></quarkus.raft-config.data-dir>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Generates manifests, which the tests check. A quick build, as of the demo, needs none. -->
            <id>kubernetes</id>
            <activation>
                <property>
                    <name>quickly</name>
                    <value>!true</value>
                </property>
            </activation>
            <dependencies>
                <dependency>
                    <groupId>io.quarkus</groupId>
                    <artifactId>quarkus-kubernetes</artifactId>
                </dependency>
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <groupId>io.quarkus</groupId>
                        <artifactId>quarkus-maven-plugin</artifactId>
                        <configuration>
                            <properties>
                                <quarkus.kubernetes.deployment-kind>StatefulSet</quarkus.kubernetes.deployment-kind>
                            </properties>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- For the tests with a tag. -->
            <id>thorough</id>
            <properties>
                <!-- These have no tag, but Quarkus would build their application before JUnit reads the tags. -->
                <surefire.excludes>**/ShopTest.java,**/DiscountTest.java</surefire.excludes>
            </properties>
        </profile>
        <profile>
            <!-- The next version of the shop, for FailedStartIT: it requires more configuration. -->
            <id>stages</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>io.quarkus</groupId>
                        <artifactId>quarkus-maven-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>next-version</id>
                                <!-- ShopIT starts the last package, which must be the ordinary one. -->
                                <phase>prepare-package</phase>
                                <goals>
                                    <goal>build</goal>
                                </goals>
                                <configuration>
                                    <properties>
                                        <shop.next-version>true</shop.next-version>
                                        <quarkus.package.output-directory>next-version</quarkus.package.output-directory>
                                    </properties>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- The shop with metrics, for MonitoringIT. -->
            <id>monitoring</id>
            <dependencies>
                <dependency>
                    <groupId>io.quarkus</groupId>
                    <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>
