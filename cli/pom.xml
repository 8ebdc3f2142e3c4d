<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-parent</artifactId>
        <version>0.2.0-SNAPSHOT</version>
    </parent>
    <!-- The Quarkus CLI names a plugin after its artifact, without "quarkus-" and "-cli". -->
    <artifactId>quarkus-raft-config-cli</artifactId>
    <name>Quarkus Raft Config - Command line</name>
    <description>The command raft-config, a client of the HTTP API</description>

    <properties>
        <test.log-manager>java.util.logging.LogManager</test.log-manager>
        <!-- For native-image. With b, the build is quicker. -->
        <native.optimization>2</native.optimization>
    </properties>

    <!-- The libraries are optional because the jar contains them. -->
    <dependencies>
        <dependency>
            <groupId>io.quarkiverse.raftconfig</groupId>
            <artifactId>quarkus-raft-config-api</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
            <!-- The version in the BOM of Quarkus has advisories: see SECURITY.md. -->
            <version>2.23.1</version>
            <optional>true</optional>
        </dependency>
        <!-- Reads byte order marks. -->
        <dependency>
            <groupId>org.yaml</groupId>
            <artifactId>snakeyaml</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <finalName>raft-config</finalName>
        <plugins>
            <plugin>
                <artifactId>maven-compiler-plugin</artifactId>
                <executions>
                    <execution>
                        <id>default-compile</id>
                        <configuration>
                            <annotationProcessorPaths combine.children="append">
                                <!-- Lists the commands and their options for native-image. -->
                                <path>
                                    <groupId>info.picocli</groupId>
                                    <artifactId>picocli-codegen</artifactId>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>ports</id>
                        <goals>
                            <goal>add-test-source</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <!-- Otherwise a second build would add the libraries to a jar that has them. -->
                    <forceCreation>true</forceCreation>
                    <archive>
                        <manifest>
                            <mainClass>io.quarkiverse.raftconfig.cli.Main</mainClass>
                            <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                        </manifest>
                    </archive>
                </configuration>
            </plugin>
            <plugin>
                <artifactId>maven-shade-plugin</artifactId>
                <version>${shade-plugin.version}</version>
                <executions>
                    <execution>
                        <goals>
                            <goal>shade</goal>
                        </goals>
                        <configuration>
                            <createDependencyReducedPom>false</createDependencyReducedPom>
                            <filters>
                                <filter>
                                    <artifact>org.yaml:snakeyaml</artifact>
                                    <includes>
                                        <include>org/yaml/snakeyaml/reader/UnicodeReader.class</include>
                                    </includes>
                                </filter>
                                <filter>
                                    <artifact>info.picocli:*</artifact>
                                    <includes>
                                        <include>picocli/**</include>
                                    </includes>
                                </filter>
                                <filter>
                                    <artifact>com.fasterxml.jackson.core:*</artifact>
                                    <excludes>
                                        <!-- It is the same license as that of this project. -->
                                        <exclude>META-INF/LICENSE</exclude>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                        <exclude>META-INF/versions/**</exclude>
                                    </excludes>
                                </filter>
                                <filter>
                                    <artifact>org.jspecify:*</artifact>
                                    <includes>
                                        <include>org/**</include>
                                    </includes>
                                </filter>
                                <filter>
                                    <artifact>io.quarkiverse.raftconfig:quarkus-raft-config-api</artifact>
                                    <excludes>
                                        <exclude>META-INF/MANIFEST.MF</exclude>
                                    </excludes>
                                </filter>
                            </filters>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- ./mvnw package -Dnative -pl cli -am builds target/raft-config. See the profile of the same name in the parent POM. -->
            <id>executables</id>
            <activation>
                <property>
                    <name>native</name>
                </property>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>exec-maven-plugin</artifactId>
                        <version>${exec-plugin.version}</version>
                        <executions>
                            <execution>
                                <id>executable</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>exec</goal>
                                </goals>
                                <configuration>
                                    <executable>${env.GRAALVM_HOME}/bin/native-image</executable>
                                    <workingDirectory>${project.build.directory}</workingDirectory>
                                    <arguments>
                                        <argument>-O${native.optimization}</argument>
                                        <argument>-jar</argument>
                                        <argument>raft-config.jar</argument>
                                        <argument>-o</argument>
                                        <argument>raft-config</argument>
                                    </arguments>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>
