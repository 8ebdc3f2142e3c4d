<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>quarkus-raft-config-it-console</artifactId>
    <name>Quarkus Raft Config - Integration Tests - Console</name>
    <description>An application with a login page, and tests of its console in a browser</description>

    <properties>
        <!-- A browser is only started with -Pbrowser. Without it, the module is compiled and formatted. -->
        <skipITs>true</skipITs>
        <skipPackaging>true</skipPackaging>
        <test.log-manager>java.util.logging.LogManager</test.log-manager>
        <!-- Where ConsolePicturesIT saves its pictures. -->
        <console.pictures>${project.build.directory}/pictures</console.pictures>
        <!-- The tests wait half of their time. So two JVMs run them, each with its browser and its nodes. -->
        <forkCount>2</forkCount>
        <for-archive.phase>prepare-package</for-archive.phase>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-elytron-security-properties-file</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-smallrye-health</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-rest-client</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-cache</artifactId>
        </dependency>

        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-scheduler</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-it-cluster</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.microsoft.playwright</groupId>
            <artifactId>playwright</artifactId>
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
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <environmentVariables>
                        <!-- The tests use a browser that is installed. -->
                        <PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD>1</PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD>
                    </environmentVariables>
                    <systemPropertyVariables>
                        <console.app>${project.build.directory}/quarkus-app/quarkus-run.jar</console.app>
                        <console.store>${project.basedir}/../../../store/target/quarkus-app/quarkus-run.jar</console.store>
                        <console.orders>${project.basedir}/../orders/target/quarkus-app/quarkus-run.jar</console.orders>
                        <console.live>${project.basedir}/../live/target/quarkus-app/quarkus-run.jar</console.live>
                        <console.directory>${project.build.directory}/clusters/${surefire.forkNumber}/nodes</console.directory>
                        <console.pictures>${console.pictures}</console.pictures>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- See the profile of the same name in the parent POM. -->
            <id>stages</id>
            <properties>
                <skipPackaging>false</skipPackaging>
            </properties>
        </profile>
        <profile>
            <!-- The driver of the browser, and the applications that the tests start. -->
            <id>browser</id>
            <properties>
                <skipITs>false</skipITs>
                <skipPackaging>false</skipPackaging>
            </properties>
            <dependencies>
                <dependency>
                    <groupId>com.microsoft.playwright</groupId>
                    <artifactId>driver-bundle</artifactId>
                    <version>${playwright.version}</version>
                    <scope>test</scope>
                </dependency>
                <!-- Makes Maven build them first. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-store</artifactId>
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
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-orders</artifactId>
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
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-live</artifactId>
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
        </profile>
    </profiles>
</project>
