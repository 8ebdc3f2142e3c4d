package io.quarkiverse.raftconfig.runtime.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import io.quarkus.runtime.annotations.ConfigDocDefault;
import io.quarkus.runtime.annotations.ConfigDocMapKey;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;

/** The run time settings of a node. They are read once, before the node starts. */
@ConfigMapping(prefix = "quarkus.raft-config")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface RaftConfigSettings {
    /** The full name of a setting, for messages. */
    static String key(String name) {
        return "quarkus.raft-config." + name;
    }

    /**
     * The name of this application in a store that several applications share: 1 to 63 characters of `[A-Za-z0-9_-]`. With
     * `orders`, it reads the stored property `%orders.x` as `x`. That property wins against the stored `x` and `%prod.x`, and
     * against sources with a lower ordinal, such as `application.properties`.
     */
    @ConfigDocDefault("the name in follow-token, if that is a token for one application")
    Optional<String> application();

    /**
     * Whether the store belongs to the application on its members. A name without a profile then means the property that this
     * application reads, and the settings that it has opened need no application name. Set `false` on all members of a store
     * that only serves other applications, as the ready-made store does. A follower ignores this setting.
     */
    @WithDefault("true")
    boolean embedded();

    /**
     * The name of this node in the cluster: 1 to 63 characters of `[A-Za-z0-9._-]`, the first a letter or a digit. The start
     * fails if the data directory belongs to a node with another name.
     */
    @ConfigDocDefault("the name in the data directory, else the environment variable HOSTNAME, else a random name")
    Optional<String> nodeId();

    /**
     * The nodes that found the cluster, including this one, each as `id=host:port`. An IPv6 address is in brackets:
     * `a=[fd00::1]:7420`. Once the cluster is founded, they are only addresses to connect to: the cluster itself stores who its
     * members are. Without this setting and without `join`, the node is a cluster of one, and opens no port until other members
     * are added.
     */
    Optional<List<String>> members();

    /**
     * The addresses, as `host:port`, of any members of an existing cluster that this node is to join. It applies to a node
     * without data that is not among the `members`. The node joins as a learner, which has the state but no vote. A node with
     * data uses these addresses only to find the others.
     */
    Optional<List<String>> join();

    /**
     * The addresses, as `host:port`, of nodes that this one follows, with their `followers.port`. One name with many addresses
     * is enough. A follower gets the properties and every change. It is not a member: it has no vote and needs no data
     * directory. It needs the `peer.secret` of those nodes, or a `follow-token`.
     */
    @ConfigDocDefault("none: this node is a member")
    Optional<List<String>> follow();

    /**
     * A token that allows this node to follow the nodes in `follow`, and nothing else. Use it instead of `peer.secret` for
     * other applications. `POST /applications/orders/tokens` creates one with which `orders` gets only its own and the shared
     * properties. The command `token` prints the shared token, which reads all properties. Set it from a Kubernetes Secret or
     * an environment variable.
     */
    @ConfigDocDefault("none")
    Optional<String> followToken();

    /**
     * Whether dev mode uses `follow`. Otherwise it is a cluster of one, unless `node-id` is set. A token for one application
     * needs the profile `dev`. This setting has no effect on tests.
     */
    @WithDefault("false")
    boolean followInDevMode();

    /** The followers of this node. */
    Followers followers();

    /**
     * The wanted number of voters. While there are fewer, the leader promotes connected learners to voters. It never demotes a
     * voter. The leader's setting applies, so set the same value on all nodes.
     */
    @ConfigDocDefault("only by request")
    OptionalInt voters();

    /**
     * How long a member may be disconnected before the leader replaces it. The replacement is a node that is connected under
     * the same name, with an empty data directory. Choose a longer time than any repair that restores the old data directory
     * takes: data that only the old member had is lost. The leader's setting applies, so set the same value on all nodes.
     */
    @ConfigDocDefault("never: a lost member is replaced by request")
    Optional<Duration> replaceLostAfter();

    /**
     * The leader removes a member to which it was not connected for this time. A learner takes the place of a voter. Without a
     * learner, the voter stays, unless there are more than `voters`. A node that was removed is added again, as a learner, when
     * it comes back. The setting of the leader counts, so set the same on all nodes.
     */
    @ConfigDocDefault("never: members are removed by request")
    Optional<Duration> removeGoneAfter();

    /** Members that are the pods of a Kubernetes StatefulSet. */
    Discovery discovery();

    /** The connections between the nodes. */
    Peer peer();

    /**
     * The directory for the node's log, snapshots and identity. It belongs to one node, and a node that loses it loses its
     * vote. In production, a member without this setting starts, but accepts no new value. In test mode the default is a new
     * directory for each start, which is deleted when the application stops.
     */
    @ConfigDocDefault("data/raft-config; below target/raft-config in dev and test mode")
    Optional<Path> dataDir();

    /**
     * How long a follower waits for a message of the leader before it starts an election. The actual time is random, between
     * this value and twice this value.
     */
    @WithDefault("1s")
    Duration electionTimeout();

    /**
     * How often a leader sends a message to each member. While nothing changes, it sends fewer: four in an election timeout.
     * The interval must be less than the election timeout; a tenth of that is a good value.
     */
    @WithDefault("100ms")
    Duration heartbeatInterval();

    /** The start of the application. */
    Startup startup();

    /** The stop of the node. */
    Shutdown shutdown();

    /** Restarts for new values. */
    Restart restart();

    /**
     * The ordinal of the config source with the replicated properties. With the default they override `application.properties`
     * (250 to 260), and are overridden by `.env` (295), environment variables (300) and system properties (400).
     */
    @WithDefault("270")
    int ordinal();

    /**
     * Whether `Config.getPropertyNames()` lists the stored properties of other applications, such as `%orders.x`. Each inactive
     * profile other than `prod`, `dev` and `test` counts as an application. With `true`, this node goes through all stored
     * names whenever one is added or removed. So set `false` on the members of a store with many applications, as the
     * ready-made store does. This does not affect the HTTP API or `ConfigStore`.
     */
    @WithDefault("true")
    boolean listOtherApplications();

    /** Which properties are protected, secret, or must be tried first. */
    Names names();

    /**
     * The password of the user `admin`, who may do everything in the HTTP API and the console. It opens nothing else in the
     * application, and works beside the application's own login. Set the same password on all members, from a Kubernetes Secret
     * or an environment variable.
     */
    @ConfigDocDefault("none: only the logins of the application")
    Optional<String> adminPassword();

    /** The roles that may use the HTTP API. Applies with `rest.security=required`. */
    Rights rights();

    /** Encryption of secret values. */
    Secrets secrets();

    /** How other applications check a write. */
    Checks checks();

    /** What a required trial must be like. */
    Trials trials();

    /** Limits for callers. They are checked before anything is replicated. */
    Limits limits();

    /** The memory for writes with an idempotency key. */
    Idempotency idempotency();

    /** The history: what was changed, by whom, when and why. */
    History history();

    /** The health checks. */
    Health health();

    /** When a snapshot replaces the log. */
    Snapshot snapshot();

    /**
     * The name of this store for people, such as `production`. The console shows it on every page, and the command
     * `raft-config` names it when it asks whether to make a change. Set the same value on all members.
     */
    @ConfigDocDefault("none: the console shows the profile")
    Optional<String> storeName();

    /** How people log in with the command. */
    Login login();

    /** What the console shows. */
    Console console();

    /** Where the store may send its events. */
    Webhooks webhooks();

    interface Discovery {
        /**
         * The headless Service of the StatefulSet to which this pod belongs. It replaces `members`, `join` and
         * `peer.advertised`: the pod `shop-0` is reached at `shop-0.<service>` and `peer.port`. The node id must be the name of
         * the pod. If a tool such as Kustomize has added a prefix or suffix to the name of the Service, the pod finds that
         * name.
         */
        @ConfigDocDefault("none")
        Optional<String> service();

        /** How many pods found the cluster. They are the voters, unless `voters` is set; later pods become learners. */
        @WithDefault("3")
        int replicas();
    }

    interface Followers {
        /** The address that the port for followers is bound to. An IPv6 address may be in brackets. */
        @WithDefault("0.0.0.0")
        String host();

        /**
         * The port for followers; `0` takes a free one. Members can open it, and so can followers that have the `peer.secret`.
         * Everyone with that secret or the shared token can read all properties there.
         */
        @ConfigDocDefault("none: nobody can follow this node")
        OptionalInt port();

        /**
         * The most followers that this node serves directly; at most 100,000. It refers all others to those of its followers
         * that serve. If none does, it accepts up to a quarter more, so that one application can't hold all links. When
         * another node fails, it also serves the followers that have a standby link to it.
         */
        @WithDefault("1000")
        int max();

        /**
         * Whether followers may use the shared token, or connect without TLS. Both read all properties. Set it to `false` on
         * all nodes that serve, once `GET /applications` shows that no instance needs it.
         */
        @WithDefault("true")
        boolean sharedToken();

        /**
         * The beginnings of the property names that followers may write, such as `orders.`. The setting of the member that
         * receives the write applies, so set the same on all members.
         */
        @ConfigDocDefault("none: followers only read")
        Optional<List<String>> write();

        /**
         * Whether this node stores settings of Quarkus for other applications, such as `%orders.quarkus.http.idle-timeout`.
         * An application uses only those that tune it, and those that its build allows with `live` or `open`. A list in
         * `names.protected` still applies. Set the same on all members.
         */
        @WithDefault("false")
        boolean settings();
    }

    interface Peer {
        /** The address that the peer port is bound to. An IPv6 address may be in brackets. */
        @WithDefault("0.0.0.0")
        String host();

        /**
         * The port for the other nodes; `0` takes a free one. A cluster of one opens it if its `members` name others,
         * or if it has a `discovery.service`.
         */
        @WithDefault("7420")
        int port();

        /**
         * Whether the node listens on the port of its own entry in `members`, unless `peer.port` is set. With `false`, the
         * entry may name another port that is forwarded to the node.
         */
        @WithDefault("false")
        boolean portFromMembers();

        /**
         * The address, as `host:port`, at which the other nodes can reach this one. It is used with `join`. Set it if the other
         * nodes can't resolve the name of this machine.
         */
        @ConfigDocDefault("peer.host, or the name of this machine if that is 0.0.0.0, and peer.port")
        Optional<String> advertised();

        /**
         * A secret that all nodes of the cluster share, and no other cluster has. The nodes then use TLS, and only nodes with
         * this secret can connect. At least 32 characters; `openssl rand -base64 32` creates one. Set it from a Kubernetes
         * Secret or an environment variable.
         */
        @ConfigDocDefault("none")
        Optional<String> secret();

        /**
         * The secret that `peer.secret` replaces. To change the secret, restart all nodes one by one with the old one here,
         * then restart them again without it.
         */
        @ConfigDocDefault("none")
        Optional<String> previousSecret();

        /**
         * The name of a TLS configuration (`quarkus.tls.<name>.*`) with this node's certificate and the authorities that it
         * trusts, instead of `peer.secret`. Files that change are read again after `quarkus.tls.<name>.reload-period`.
         */
        @ConfigDocDefault("none")
        Optional<String> tlsConfigurationName();

        /**
         * Which nodes a certificate of `peer.tls-configuration-name` identifies. `node`: the node whose `node-id` is one of its
         * DNS names. `cluster`: every node, for a certificate that all nodes share; then any certificate of a trusted authority
         * is accepted, so that authority must issue no others.
         */
        @WithDefault("node")
        Identity identity();

        /**
         * Whether the nodes may communicate without TLS: then anyone who reaches the peer port can write every property.
         * Together with `peer.secret` or `peer.tls-configuration-name`, a node accepts connections with and without TLS, and
         * uses TLS if the other node does. Use this only while you move a running cluster to TLS.
         */
        @ConfigDocDefault("false; in dev and test mode true, unless a secret or certificate is set")
        Optional<Boolean> insecure();

        enum Identity {
            /** One node, by its DNS name. */
            NODE,
            /** Every node of the cluster. */
            CLUSTER
        }
    }

    interface Startup {
        /**
         * What the start of the application waits for. A node without data always waits until it gets values.
         * `prefer-current`: a node with data waits up to five seconds for the current values, or longer if the process itself
         * starts slowly. After that, it starts with its last known values. `last-known`: it starts with those at once.
         * `caught-up`: it waits until it has the current values from the leader. `best-effort`: for followers, jobs and
         * commands. As `last-known`, but after `startup.timeout` the application starts with its deployed values, and gets the
         * replicated ones when it reaches a member. Such a node is never a member: without `follow`, it only has the deployed
         * values.
         */
        @WithDefault("prefer-current")
        Mode mode();

        /** How long the start may wait. After that it fails with the reason, unless the mode is `best-effort`. */
        @WithDefault("30s")
        Duration timeout();

        /**
         * Which replicated values this application gets: `all`, `none`, or those of an earlier revision, by its number. Use
         * `none` or a revision if a replicated value prevents the start. The node runs as usual, so you can correct the value
         * through the HTTP API. The application sees no changes until you start it with `all` again.
         */
        @WithDefault("all")
        String values();

        /**
         * The backup from which a new store is founded: a file, or a directory with one file. No application starts before it
         * is restored. If it is not there, the start waits for it, or for another member that has a backup, and fails after
         * `startup.timeout`. If the members have different backups of one store, the newest is restored. A store with data
         * ignores this setting, and so does a follower.
         */
        Optional<Path> backup();

        /**
         * As `startup.backup`, but if the path is missing or is an empty directory, the store may begin empty. It is for
         * manifests that serve both a first installation and a restore. It is ignored if `startup.backup` is set.
         */
        Optional<Path> backupIfPresent();

        enum Mode {
            /** The last known values. */
            LAST_KNOWN,
            /** The current values. */
            CAUGHT_UP,
            /** The last known values, or else the deployed ones. */
            BEST_EFFORT,
            /** The current values, or else the last known ones. */
            PREFER_CURRENT
        }
    }

    interface Shutdown {
        /** How long the node may take to shut down cleanly. No acknowledged write is lost if it takes longer. */
        @WithDefault("3s")
        Duration timeout();

        /**
         * How long the stop waits while the cluster would lose its majority by it, because other voters are not connected. The
         * node is not ready meanwhile, but goes on voting. If all connected members are stopping, none of them waits. With 0
         * the stop never waits.
         */
        @WithDefault("0s")
        Duration majorityTimeout();
    }

    interface Restart {
        /**
         * Whether the store may end this process when somebody asks for a restart. Set it only if something starts the process
         * again, such as Kubernetes, systemd or Docker, and if the load balancer uses the readiness check of this extension.
         * The process ends with the exit code 75. It never does in dev mode or in a test.
         * An instance that was never ready, because it lacked a stored value, may exit after the repair without this setting.
         */
        @WithDefault("false")
        boolean supervised();

        /**
         * How long this instance is not ready before it ends for a restart, so that the load balancer stops sending requests.
         * An instance also must have run for this time before the last other ready one may leave. The default fits a probe
         * that runs every 10 seconds, and must fail three times. The instance adds four times the duration of its health
         * checks.
         */
        @WithDefault("35s")
        Duration drainTime();
    }

    interface Names {
        /**
         * Names that can't be replicated, as globs in which `*` is any text. A write of such a name is rejected, and if the
         * store has one, the application does not see it. Profile prefixes, quotes and upper case are ignored. A glob with `!`
         * in front permits names that other globs protect; if all globs have one, they permit names of the default list.
         * `quarkus.raft-config.*` is always protected. These are protected unless you permit a single name, without `*`:
         * `quarkus.http.auth.*`, `quarkus.security.*`, `quarkus.oidc.*`, `quarkus.tls.*`, `quarkus.datasource.*`, and the
         * certificates, host verification, providers and proxies of REST clients (`client/mp-rest/trustStore` and others). The
         * same holds for names to which settings of the application's security refer, such as `sam.roles` in
         * `quarkus.security.users.embedded.roles.sam=${sam.roles}`. Administrators may write log levels, such as
         * `quarkus.log.level` and `quarkus.log.category."com.acme".level`, and names to which settings of logging refer:
         * `LOG_LEVEL` in `quarkus.log.level=${LOG_LEVEL:INFO}`. `!LOG_LEVEL` permits it to everyone who may write it.
         * The default does not protect the settings that tune an application, nor those that `quarkus.raft-config.live` or
         * `open` lets you store. A list of your own does, if it has one of their names, or `quarkus.*`.
         */
        @WithName("protected")
        @ConfigDocDefault("quarkus.*, mp.*, smallrye.*, java.*, javax.*, jakarta.*, jdk.*, sun.*, io.netty.*, vertx.*, "
                + "org.jboss.*, kubernetes.*, kafka.*")
        Optional<List<String>> protectedNames();

        /**
         * Names of secrets, as globs like those of `names.protected`. The HTTP API accepts their values and never returns them.
         * By default, the words of a name decide, whatever separates them: `api-key`, `api_key`, `apiKey` and `OPENAI_API_KEY`
         * are secret, `token-bucket.capacity` and `password.min-length` are not. Properties that the application declares as a
         * number, duration or boolean are not secret either. In a setting of Quarkus, the last segment decides. Headers of REST
         * clients with credentials are always secret.
         *
         * A glob with `!` in front is an exception, such as `!flags.*`. If all have it, the default applies to other names.
         */
        @WithName("secret")
        @ConfigDocDefault("names with words such as password, pwd, secret, token, credentials, private, api key or access key")
        Optional<List<String>> secretNames();

        /**
         * Names of properties that must be tried before they are written, as globs like those of `names.protected`.
         * Without a trial, the HTTP API and the console of this application reject a new value. Administrators can write
         * it at once with a reason. Rollbacks, planned ends, the undo of the last change, properties that need a restart,
         * and writes with `ConfigStore` need no trial. If the deployed value of such a property refers to others,
         * `payments.timeout=${bank.timeout:2s}`, they need a trial too.
         */
        @WithName("trial")
        Optional<List<String>> triedNames();

        /**
         * Names of properties whose changes a second person must approve, as globs like those of `names.protected`. A write
         * through the HTTP API or the console of this application becomes a proposal. Administrators can write at once with a
         * reason. Writes with `ConfigStore` and the restore of a backup need no approval. If the deployed value of such a
         * property refers to others, `payments.limit=${bank.limit:100}`, they need approval too. Requires
         * `rest.security=required`.
         */
        @WithName("approval")
        Optional<List<String>> approvedNames();

        /**
         * Like `names.trial`, but each glob holds for the names of one application alone: `%orders.*` covers
         * `%orders.timeout`, but neither `%billing.timeout` nor the shared `timeout`.
         */
        Optional<List<String>> applicationTrial();

        /**
         * Like `names.approval`, but each glob holds for the names of one application alone: `%orders.payments.*` covers
         * `%orders.payments.fee`, but neither `%billing.payments.fee` nor the shared `payments.fee`.
         */
        Optional<List<String>> applicationApproval();
    }

    interface Rights {
        /** The roles that may read all properties. `**` is any authenticated caller. */
        @WithDefault("raft-config-read")
        List<String> read();

        /** The roles that may read and write all properties. */
        @WithDefault("raft-config-write")
        List<String> write();

        /** The roles that may do everything: also change members, take backups and restore them. */
        @WithDefault("raft-config-admin")
        List<String> admin();

        /**
         * The roles that may approve the changes of others (`names.approval`), of properties that they may also write.
         * Administrators need one of them too. Set it if programs may write: whoever has the password of a program could
         * approve their own changes with it.
         */
        @ConfigDocDefault("everyone who may write the properties")
        Optional<List<String>> approve();

        /** Further roles, for the names that begin with a prefix. */
        @ConfigDocMapKey("prefix")
        Map<String, Prefix> prefixes();

        /** Roles that have the name of an application. */
        Applications applications();

        interface Applications {
            /** Stands for the name of an application in a pattern. */
            String PLACEHOLDER = "{application}";

            /**
             * Patterns such as `viewer-{application}`. The role `viewer-orders` may then read the properties of `orders`, and
             * the shared values that it reads.
             */
            Optional<List<String>> read();

            /** As `read`, for roles that may also write the properties of their application, including its log levels. */
            Optional<List<String>> write();

            /** As `write`, for roles that may also create and withdraw the tokens of their application, and retire it. */
            Optional<List<String>> own();

            /** The profiles that an owner may give to a token. All these roles may read their values. */
            @WithDefault("prod")
            List<String> profiles();
        }

        interface Prefix {
            /** The roles that may read the properties below this prefix. */
            Optional<List<String>> read();

            /** The roles that may read and write the properties below this prefix. */
            Optional<List<String>> write();
        }
    }

    interface Secrets {
        /**
         * The key that encrypts the values of secret properties (`names.secret`) before they are replicated and stored. At
         * least 32 characters; `openssl rand -base64 32` creates one. Set the same key on all nodes: it is used once all
         * members have it. In production, a new secret is rejected until then.
         */
        @ConfigDocDefault("none")
        Optional<String> key();

        /**
         * Confirms that members without `secrets.key` may store new secrets in clear text: on their disks, and in backups.
         */
        @WithDefault("false")
        boolean insecure();

        /** Earlier values of `secrets.key`, the newest first. Values that were encrypted with them stay readable. */
        @ConfigDocDefault("none")
        Optional<List<String>> previousKeys();
    }

    interface Trials {
        /**
         * The minimum duration of a trial that `names.trial` or `names.application-trial` requires, from 10 seconds to an hour.
         * A write with a shorter trial is rejected. Set the same on all members.
         */
        @WithDefault("10s")
        Duration minDuration();

        /**
         * The objections that a writer may accept in a required trial: `failures`, `refusals`, `latency` or `errors`. The
         * history shows what was accepted. In other trials, the writer may accept all of them. Set the same on all members.
         */
        @ConfigDocDefault("none")
        Optional<List<String>> acceptable();
    }

    interface Checks {
        /**
         * How long a write of `%orders.x` waits for the answer of `orders`. Other writes wait for one second. If followers
         * move to another member, or the store has just started, each write waits up to this long for them, and asks them
         * again. It always keeps a part of its own timeout for the commit.
         */
        @WithDefault("3s")
        Duration timeout();

        /**
         * What happens to a write that an application has not checked, because it is down or too slow. `accept`: it is stored.
         * `reject`: it fails with 503, unless it is an undo or a rollback. A request to a member can override this with the
         * parameter `unchecked`. Set the same on all members.
         */
        @WithDefault("accept")
        Unchecked unchecked();

        enum Unchecked {
            /** The write is stored. */
            ACCEPT,
            /** The write fails. */
            REJECT
        }
    }

    interface Limits {
        /** The most bytes of a property name, in UTF-8; at most 255. */
        @WithDefault("255")
        int nameSize();

        /** The most bytes of a property value, in UTF-8. */
        @WithDefault("64K")
        MemorySize valueSize();

        /** The most properties in the store; at most 1,000,000. */
        @WithDefault("10000")
        int properties();

        /** The most bytes of all names and values together. */
        @WithDefault("16M")
        MemorySize stateSize();

        /**
         * The most bytes of the own properties of one application, such as `%orders.x`, with their plans and proposals. A
         * property counts with its name, value, author and comment, and 64 bytes more. The leader's setting applies.
         */
        @ConfigDocDefault("none: one application can fill the store")
        Optional<MemorySize> applicationSize();

        /** The most changes and comparisons in one write. */
        @WithDefault("128")
        int transactionOperations();

        /** The most bytes of all names and values in one write; at most 12M. */
        @WithDefault("1M")
        MemorySize transactionSize();

        /**
         * The most watches that may be open on this node at once, by the HTTP API and this application together. When they
         * are all open, logins that hold few can still open some, up to a quarter more in total. Administrators have another
         * quarter.
         */
        @WithDefault("1000")
        int watches();

        /**
         * The most bytes of all names and values that one import or rollback changes; at most 12M. The limits of a write don't
         * apply to these.
         */
        @WithDefault("8M")
        MemorySize importSize();

        /**
         * The most writes that callers of this node may have in progress at once, and also the most linearizable reads; at most
         * 10,000.
         */
        @WithDefault("1024")
        int inFlight();
    }

    interface Idempotency {
        /**
         * How many idempotency keys are remembered. If all are in use and none has expired, writes with a new key are rejected.
         * Only callers that hold few keys can then still add some, up to a quarter more in total.
         * The default allows 250 writes a second, each with its own key. 150,000 keys take up 50 MB of heap if they are UUIDs,
         * and at most 200 MB if they have 255 characters and each write changes 128 properties. The same number limits the
         * sessions in which nodes retry writes without a key: a node needs one session for each write in progress.
         */
        @WithDefault("150000")
        int keys();

        /** How long an idempotency key or an idle session is remembered. */
        @WithDefault("10m")
        Duration age();
    }

    interface History {
        /**
         * How many revisions are kept. Older ones can't be read, compared or rolled back to. Fewer are kept if together they
         * are larger than `limits.state-size`. If the store has several applications, the one that uses most of the history
         * loses its oldest revision first. The leader's setting applies.
         */
        @WithDefault("1000")
        int revisions();

        /** How long a revision is kept. Older ones are removed by the next write. */
        @WithDefault("30d")
        Duration age();
    }

    interface Health {
        /**
         * When a node is ready. `once`: from the moment when it has had the current values once after its start, until it
         * stops or is removed; a follower that can't get them is ready after five seconds with what it has. `leader`: while it
         * knows a leader and has caught up, so no node is ready without a majority. `state`: as soon as it has data, even
         * without a leader.
         */
        @WithDefault("once")
        Readiness readiness();

        /**
         * With `once` and `discovery.service`: whether a pod is also ready with its last known values if that Service lists
         * it, but has listed too few pods for a majority for 35 seconds. So a StatefulSet that is scaled to one still serves
         * requests.
         */
        @WithDefault("false")
        boolean readyIfScaledDown();

        enum Readiness {
            /** With a leader, caught up. */
            LEADER,
            /** With any data. */
            STATE,
            /** With the current values, and from then on. */
            ONCE
        }
    }

    interface Login {
        /**
         * The client of your OpenID Connect provider with which people run `raft-config login`. It must be a public client
         * that allows the device flow (RFC 8628). The store sends all settings of `login` to callers without a login.
         */
        @ConfigDocDefault("none: raft-config login is not possible")
        Optional<String> clientId();

        /** The address of that provider. Set it if people reach the provider at another address than the store does. */
        @ConfigDocDefault("quarkus.oidc.auth-server-url")
        Optional<String> issuer();

        /**
         * The scopes that `raft-config login` asks for. Many providers issue a refresh token only for `offline_access`, and
         * some take the audience or the groups of a token from its scopes.
         */
        @WithDefault("openid")
        List<String> scopes();

        /** The parameter `audience` that `raft-config login` sends, for providers that need it, such as Auth0. */
        @ConfigDocDefault("none")
        Optional<String> audience();
    }

    interface Console {
        /**
         * A color for this environment, as in CSS: `red`, `#b3261e`. The console shows it around the names of the
         * application and its profile, so that nobody takes production for staging.
         */
        Optional<String> color();

        /**
         * Whether the console and `GET /nodes/{id}/effective` show the values of other config sources, for properties that the
         * application declares or reads. Secrets are never shown, and values from the environment or from mounted files only to
         * administrators. A follower sends the members only the values that were packaged with it.
         */
        @WithDefault("true")
        boolean otherValues();

        /**
         * Whether a browser is asked for a password or a token over plain HTTP, also if it is on another machine. Everybody who
         * can read that traffic then gets the login.
         */
        @WithDefault("false")
        boolean insecure();
    }

    interface Webhooks {
        /**
         * The hosts that webhooks may call, such as `hooks.slack.com`, `*.example.com` or `chat.example.com:8443`. They are
         * called with TLS, unless an entry begins with `http://`. Everybody who owns an application can send events to any
         * path of these hosts. Set the same list on all members.
         */
        @ConfigDocDefault("none: the store calls nobody")
        Optional<List<String>> hosts();

        /**
         * The address under which people open the console, such as `https://config.example.com/raft-config/`. Events link to
         * it.
         */
        @ConfigDocDefault("none: events have no link")
        Optional<String> consoleUrl();

        /**
         * The name of a TLS configuration of Quarkus. Webhooks trust the certificate authorities in its trust store, besides
         * those of the JVM. They use nothing else of that configuration.
         */
        @ConfigDocDefault("none: the default TLS configuration")
        Optional<String> tlsConfigurationName();
    }

    interface Snapshot {
        /** A snapshot is taken after this number of applied log entries, or after `snapshot.size`, whichever comes first. */
        @WithDefault("10000")
        int entries();

        /**
         * A snapshot is taken after this many bytes of applied log entries, or after `snapshot.entries`, whichever comes first.
         * At most 64M.
         */
        @WithDefault("16M")
        MemorySize size();
    }
}
