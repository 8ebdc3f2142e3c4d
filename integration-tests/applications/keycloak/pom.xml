<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>quarkus-raft-config-it-keycloak</artifactId>
    <name>Quarkus Raft Config - Integration Tests - Keycloak</name>
    <description>The application of docs/how-to/logins.md, and a test that does what that page says</description>

    <properties>
        <!-- Keycloak is only downloaded and started with -Pkeycloak. Without it, the settings are compared with the page. -->
        <skipITs>true</skipITs>
        <skipPackaging>true</skipPackaging>
        <!-- The directory with the command. cli/target has the executable of a native build. -->
        <keycloak.cli>${project.basedir}/../../../cli</keycloak.cli>
        <test.log-manager>java.util.logging.LogManager</test.log-manager>
        <!-- ShopTest has a tag, but Quarkus builds its application before JUnit reads the tags. -->
        <surefire.excludes>**/ShopTest.java</surefire.excludes>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-oidc</artifactId>
        </dependency>
        <dependency>
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-smallrye-health</artifactId>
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
            <groupId>io.quarkus</groupId>
            <artifactId>quarkus-junit</artifactId>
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
                        <keycloak.app>${project.build.directory}/quarkus-app/quarkus-run.jar</keycloak.app>
                        <keycloak.store>${project.basedir}/../../../store/target/quarkus-app/quarkus-run.jar</keycloak.store>
                        <keycloak.service>${project.basedir}/../orders/target/quarkus-app/quarkus-run.jar</keycloak.service>
                        <keycloak.cli>${keycloak.cli}</keycloak.cli>
                        <keycloak.home>${project.build.directory}/keycloak-${keycloak.version}</keycloak.home>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- For the tests with a tag. -->
            <id>thorough</id>
            <properties>
                <surefire.excludes/>
            </properties>
        </profile>
        <profile>
            <!-- A real Keycloak, and the driver of the browser. -->
            <id>keycloak</id>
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
            </dependencies>
            <build>
                <plugins>
                    <plugin>
                        <artifactId>maven-dependency-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>keycloak</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>unpack</goal>
                                </goals>
                                <configuration>
                                    <artifactItems>
                                        <artifactItem>
                                            <groupId>org.keycloak</groupId>
                                            <artifactId>keycloak-quarkus-dist</artifactId>
                                            <version>${keycloak.version}</version>
                                            <type>zip</type>
                                        </artifactItem>
                                    </artifactItems>
                                    <outputDirectory>${project.build.directory}</outputDirectory>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
