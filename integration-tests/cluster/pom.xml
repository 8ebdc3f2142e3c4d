<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.quarkiverse.raftconfig</groupId>
        <artifactId>quarkus-raft-config-integration-tests</artifactId>
        <version>0.2.0-SNAPSHOT</version>
    </parent>
    <artifactId>quarkus-raft-config-it-cluster</artifactId>
    <name>Quarkus Raft Config - Integration Tests - Cluster</name>
    <description>Several real JVMs of the packaged application: the harness that runs them, the demo, and tests under faults</description>

    <properties>
        <!-- How often each test of the cluster is run, how many leaders FailoverIT and RetryStormIT kill, how many replicas
             SnapshotKillIT, how many transactions the readers of WatchIT hear of, to how many pods StatefulSetIT scales, for how many seconds FaultsIT watches a leader
             that is deaf or mute, and whether a replica that starts gets only the processor time that others leave (for root). -->
        <cluster.repeat>1</cluster.repeat>
        <cluster.kills>2</cluster.kills>
        <cluster.pods>5</cluster.pods>
        <cluster.snapshot-kills>0</cluster.snapshot-kills>
        <cluster.transactions>500</cluster.transactions>
        <cluster.watch-seconds>3</cluster.watch-seconds>
        <cluster.undisturbed-seconds>5</cluster.undisturbed-seconds>
        <cluster.starts-give-way>false</cluster.starts-give-way>
        <!-- How many leaders WebhooksIT kills. -->
        <cluster.webhook-kills>1</cluster.webhook-kills>
        <soak.minutes>10</soak.minutes>
        <!-- A build of a released commit never changes, so all clones share it. -->
        <released.directory>${user.home}/.cache/quarkus-raft-config/released</released.directory>
        <!-- Quarkus' own is not on the class path of these tests. -->
        <test.log-manager>java.util.logging.LogManager</test.log-manager>
        <!-- The application comes from its own module's target directory, so that nothing needs to be installed. -->
        <cluster.app>${project.basedir}/../app/target/quarkus-app/quarkus-run.jar</cluster.app>
        <!-- If it is set, replicas run this native executable of the same application instead. -->
        <cluster.executable/>
        <cluster.store>${project.basedir}/../../store/target/quarkus-app/quarkus-run.jar</cluster.store>
        <!-- The directory of the command raft-config. -->
        <cluster.cli>${project.basedir}/../../cli</cluster.cli>
        <cluster.orders>${project.basedir}/../orders/target/quarkus-app/quarkus-run.jar</cluster.orders>
        <cluster.app-for-archive>${project.basedir}/../app/target/app-for-archive/quarkus-run.jar</cluster.app-for-archive>
        <cluster.next-version>${project.basedir}/../app/target/next-version/quarkus-run.jar</cluster.next-version>
        <!-- Replicas wait more than they compute: two classes at a time. -->
        <cluster.forks>2</cluster.forks>
    </properties>

    <dependencies>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <!-- Verifies the signatures of webhooks, as a receiver would. -->
        <dependency>
            <groupId>com.standardwebhooks</groupId>
            <artifactId>standardwebhooks</artifactId>
            <version>${standardwebhooks.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>ports</id>
                        <goals>
                            <goal>add-source</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- The class path of the demo, which runs without Maven. -->
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>demo-class-path</id>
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
            <plugin>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <forkCount>${cluster.forks}</forkCount>
                    <systemPropertyVariables>
                        <cluster.app>${cluster.app}</cluster.app>
                        <cluster.store>${cluster.store}</cluster.store>
                        <cluster.cli>${cluster.cli}</cluster.cli>
                        <cluster.live>${project.basedir}/../live/target/quarkus-app/quarkus-run.jar</cluster.live>
                        <cluster.orders>${cluster.orders}</cluster.orders>
                        <cluster.executable>${cluster.executable}</cluster.executable>
                        <cluster.app-for-archive>${cluster.app-for-archive}</cluster.app-for-archive>
                        <cluster.next-version>${cluster.next-version}</cluster.next-version>
                        <cluster.directory>${project.build.directory}/clusters</cluster.directory>
                        <cluster.repeat>${cluster.repeat}</cluster.repeat>
                        <cluster.kills>${cluster.kills}</cluster.kills>
                        <cluster.pods>${cluster.pods}</cluster.pods>
                        <cluster.snapshot-kills>${cluster.snapshot-kills}</cluster.snapshot-kills>
                        <cluster.webhook-kills>${cluster.webhook-kills}</cluster.webhook-kills>
                        <cluster.transactions>${cluster.transactions}</cluster.transactions>
                        <cluster.watch-seconds>${cluster.watch-seconds}</cluster.watch-seconds>
                        <cluster.undisturbed-seconds>${cluster.undisturbed-seconds}</cluster.undisturbed-seconds>
                        <cluster.starts-give-way>${cluster.starts-give-way}</cluster.starts-give-way>
                        <cluster.secured>${project.basedir}/../secured/target/quarkus-app/quarkus-run.jar</cluster.secured>
                        <cluster.plain-quarkus>${project.basedir}/../plain-quarkus/target/quarkus-app/quarkus-run.jar</cluster.plain-quarkus>
                        <cluster.ledger>${project.basedir}/../ledger/target</cluster.ledger>
                        <released.directory>${released.directory}</released.directory>
                        <soak.minutes>${soak.minutes}</soak.minutes>
                        <!-- These are empty unless a part or a profile sets them. -->
                        <released.commit>${released.commit}</released.commit>
                        <kubernetes.directory>${kubernetes.directory}</kubernetes.directory>
                        <kubernetes.stops>${kubernetes.stops}</kubernetes.stops>
                        <cluster.spring-boot>${cluster.spring-boot}</cluster.spring-boot>
                        <cluster.postgresql>${cluster.postgresql}</cluster.postgresql>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- A quick build has no tests, and so not the checkers of histories either. The demo needs the main code only. -->
            <id>tests</id>
            <activation>
                <property>
                    <name>quickly</name>
                    <value>!true</value>
                </property>
            </activation>
            <dependencies>
                <!-- Only for the order of the reactor: the applications are built before their replicas are run. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-app</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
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
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-store</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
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
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>

                <!-- For the checkers of histories, without the code that they check. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-core</artifactId>
                    <version>${project.version}</version>
                    <type>test-jar</type>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>io.rest-assured</groupId>
                    <artifactId>rest-assured</artifactId>
                    <scope>test</scope>
                </dependency>
                <!-- For RestAssured, from whose dependencies the BOM excludes it. -->
                <dependency>
                    <groupId>org.jboss.logging</groupId>
                    <artifactId>commons-logging-jboss-logging</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>com.fasterxml.jackson.dataformat</groupId>
                    <artifactId>jackson-dataformat-yaml</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-core</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-apps</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-batch</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-networking</artifactId>
                    <scope>test</scope>
                </dependency>
                <dependency>
                    <groupId>io.fabric8</groupId>
                    <artifactId>kubernetes-model-policy</artifactId>
                    <scope>test</scope>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- See the profile of the same name in the parent POM. -->
            <id>executables</id>
            <activation>
                <property>
                    <name>native</name>
                </property>
            </activation>
            <properties>
                <cluster.executable>${project.basedir}/../app/target/shop-runner</cluster.executable>
                <cluster.orders>${project.basedir}/../orders/target/orders-runner</cluster.orders>
                <cluster.store>${project.basedir}/../../store/target/store-runner</cluster.store>
                <cluster.cli>${project.basedir}/../../cli/target</cluster.cli>
            </properties>
        </profile>
        <profile>
            <!-- ReleasedVersionIT starts an application that only this profile packages. -->
            <id>stages</id>
            <dependencies>
                <!-- Only for the order of the reactor. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-secured</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- The manifests on a Kubernetes, whose files are kept in kubernetes.directory. -->
            <id>kubernetes</id>
            <properties>
                <kubernetes.directory>${project.build.directory}/kubernetes</kubernetes.directory>
                <!-- How often KubernetesIT scales the shop to 0 and back. -->
                <kubernetes.stops>1</kubernetes.stops>
                <!-- A machine can run only one kubelet. -->
                <cluster.forks>1</cluster.forks>
            </properties>
            <dependencies>
                <!-- Only for the order of the reactor. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-payments</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-ledger</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- The shop, and applications without the extension. -->
            <id>other-applications</id>
            <properties>
                <cluster.spring-boot>${project.basedir}/../spring-boot/target/quarkus-raft-config-it-spring-boot-${project.version}.jar</cluster.spring-boot>
            </properties>
            <dependencies>
                <!-- Only for the order of the reactor. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-spring-boot</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-plain-quarkus</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- The service of ConnectionsPageIT, in the part tutorials. -->
            <id>postgresql</id>
            <properties>
                <cluster.postgresql>${project.basedir}/../postgresql/target/quarkus-app/quarkus-run.jar</cluster.postgresql>
            </properties>
            <dependencies>
                <!-- Only for the order of the reactor. -->
                <dependency>
                    <groupId>io.quarkiverse.raftconfig</groupId>
                    <artifactId>quarkus-raft-config-it-postgresql</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>provided</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
        <profile>
            <!-- The long form: thirty leaders killed in FailoverIT and in RetryStormIT, two hundred kills at snapshots,
                 restarts with an archive of classes, ten thousand transactions heard of, deaf and mute leaders watched for a minute, and a minute in which nothing happens. -->
            <id>long</id>
            <properties>
                <cluster.kills>30</cluster.kills>
                <cluster.pods>7</cluster.pods>
                <cluster.snapshot-kills>200</cluster.snapshot-kills>
                <cluster.webhook-kills>10</cluster.webhook-kills>
                <cluster.transactions>10000</cluster.transactions>
                <cluster.watch-seconds>60</cluster.watch-seconds>
                <cluster.undisturbed-seconds>60</cluster.undisturbed-seconds>
            </properties>
        </profile>
    </profiles>
</project>
