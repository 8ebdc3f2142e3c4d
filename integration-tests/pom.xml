<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-parent</artifactId>
        <version>0.2.0-SNAPSHOT</version>
    </parent>
    <artifactId>quarkus-raft-config-integration-tests</artifactId>
    <packaging>pom</packaging>
    <name>Quarkus Raft Config - Integration Tests</name>

    <modules>
        <module>suites/stages</module>
        <module>suites/combinations</module>
        <module>suites/fuzzing</module>
        <module>suites/settings</module>
        <module>app</module>
        <module>applications/orders</module>
        <module>applications/embedded</module>
        <module>applications/secured</module>
        <module>applications/starts</module>
        <module>applications/live</module>
        <module>applications/twins</module>
        <module>suites/cluster</module>
        <module>suites/benchmarks</module>
        <module>applications/console</module>
        <module>applications/keycloak</module>
    </modules>

    <properties>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <!-- All sources of these modules are test code. -->
        <errorprone.of-main>${errorprone.of-tests}</errorprone.of-main>

        <!-- Outside the Quarkus BOM. -->
        <jazzer.version>0.30.0</jazzer.version>
        <jmh.version>1.37</jmh.version>
        <keycloak.version>26.7.3</keycloak.version>
        <playwright.version>1.66.1</playwright.version>
        <standardwebhooks.version>1.3.0</standardwebhooks.version>
        <!-- The HTTP client of the tests. It is apart from Ports, because not all modules that compile Ports have Jackson. -->
        <http.sources>${maven.multiModuleProjectDirectory}/integration-tests/src/http/java</http.sources>
    </properties>

    <dependencyManagement>
        <dependencies>
            <!-- An application names this, so that Maven builds it first. Only the build of the application uses it. -->
            <dependency>
                <groupId>io.quarkiverse.raftconfig</groupId>
                <artifactId>quarkus-raft-config-deployment</artifactId>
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
            <!-- Runs the nodes. -->
            <dependency>
                <groupId>io.quarkiverse.raftconfig</groupId>
                <artifactId>quarkus-raft-config-it-cluster</artifactId>
                <version>${project.version}</version>
            </dependency>
            <!-- Controls the browser. The profiles "browser" and "keycloak" add its driver, which is 200 MB. -->
            <dependency>
                <groupId>com.microsoft.playwright</groupId>
                <artifactId>playwright</artifactId>
                <version>${playwright.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>com.microsoft.playwright</groupId>
                        <artifactId>driver-bundle</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>com.code-intelligence</groupId>
                <artifactId>jazzer</artifactId>
                <version>${jazzer.version}</version>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-core</artifactId>
                <version>${jmh.version}</version>
            </dependency>
            <dependency>
                <groupId>org.openjdk.jmh</groupId>
                <artifactId>jmh-generator-annprocess</artifactId>
                <version>${jmh.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <version>${surefire-plugin.version}</version>
                    <configuration>
                        <systemPropertyVariables>
                            <java.util.logging.manager>${test.log-manager}</java.util.logging.manager>
                        </systemPropertyVariables>
                    </configuration>
                    <executions>
                        <execution>
                            <goals>
                                <goal>integration-test</goal>
                                <goal>verify</goal>
                            </goals>
                        </execution>
                    </executions>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <profile>
            <!-- Applications for the tests on Kubernetes. -->
            <id>kubernetes</id>
            <modules>
                <module>applications/ledger</module>
                <module>applications/payments</module>
                <module>applications/before-move</module>
                <module>applications/after-move</module>
            </modules>
        </profile>
        <profile>
            <!-- Two applications without the extension, for OtherApplicationsIT. -->
            <id>other-applications</id>
            <modules>
                <module>applications/spring-boot</module>
                <module>applications/plain-quarkus</module>
            </modules>
        </profile>
        <profile>
            <!-- Only for the part of the same name, because it downloads a broker. -->
            <id>kafka</id>
            <modules>
                <module>applications/kafka</module>
            </modules>
        </profile>
        <profile>
            <!-- The service of ConnectionsPageIT, in the part tutorials. -->
            <id>postgresql</id>
            <modules>
                <module>applications/postgresql</module>
            </modules>
        </profile>
        <profile>
            <!-- Only for the part of the same name, because it needs the libraries of Quarkus 4. -->
            <id>quarkus-4</id>
            <modules>
                <module>suites/quarkus-4</module>
            </modules>
        </profile>
        <profile>
            <!-- Only for the part of the same name, because its test needs the extensions in the local Maven repository. -->
            <id>codestart</id>
            <modules>
                <module>suites/codestart</module>
            </modules>
        </profile>
        <profile>
            <!-- The workflow of Quarkiverse sets this property. release:prepare only sets the version of modules that it sees. -->
            <id>prepare-release</id>
            <activation>
                <property>
                    <name>prepareRelease</name>
                </property>
            </activation>
            <modules>
                <module>applications/ledger</module>
                <module>applications/payments</module>
                <module>applications/before-move</module>
                <module>applications/after-move</module>
                <module>applications/spring-boot</module>
                <module>applications/plain-quarkus</module>
                <module>applications/postgresql</module>
                <module>applications/kafka</module>
                <module>suites/quarkus-4</module>
                <module>suites/codestart</module>
            </modules>
        </profile>
    </profiles>
</project>
