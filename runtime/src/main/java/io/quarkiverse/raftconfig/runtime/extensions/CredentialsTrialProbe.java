package io.quarkiverse.raftconfig.runtime.extensions;

import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Any;

import org.jspecify.annotations.Nullable;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionFactoryConfiguration;
import io.agroal.pool.ConnectionFactory;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe;
import io.quarkus.agroal.DataSource;
import io.quarkus.agroal.runtime.AgroalVaultCredentialsProviderPassword;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InstanceHandle;

/**
 * Opens one connection to each JDBC data source whose user or password is tried. Otherwise a wrong password would pass, because
 * requests use the connections that the pool has already.
 * <p>
 * The connection is not one of the pool, so it also works if the pool is full, and does not stay there after the trial. A
 * failed login is not repeated, because the database might lock the user.
 */
@Priority(1)
public class CredentialsTrialProbe implements TrialHealthProbe {

    private final StoredCredentialsProvider provider;
    private final TriedConnections triedConnections;
    /** By data source, the problem of its connection in this trial. */
    private final Map<String, Optional<String>> attempts = new TreeMap<>();

    CredentialsTrialProbe(StoredCredentialsProvider provider) {
        this.provider = provider;
        this.triedConnections = new TriedConnections(provider);
    }

    @Override
    public @Nullable String problem(Phase phase) {
        if (phase != Phase.TRYING) {
            attempts.clear();
            return null;
        }
        for (InstanceHandle<AgroalDataSource> pool : Arc.container().listAll(AgroalDataSource.class, Any.Literal.INSTANCE)) {
            // Only those that Quarkus creates from its settings have a credentials provider.
            if (pool.getBean().getKind() == InjectableBean.Kind.SYNTHETIC && pool.getBean().isActive()) {
                connectOnce(describe(pool.getBean()), pool.get());
            }
        }
        return attempts.values().stream().flatMap(Optional::stream).findFirst().orElse(null);
    }

    private void connectOnce(String dataSource, AgroalDataSource pool) {
        var connections = pool.getConfiguration().connectionPoolConfiguration().connectionFactoryConfiguration();
        for (Object credential : connections.credentials()) {
            // The "password" of a provider is the name for which the pool asks it.
            if (!attempts.containsKey(dataSource) && credential instanceof AgroalVaultCredentialsProviderPassword name
                    && provider.isTried(name.getWord())) {
                String user = provider.user(name.getWord());
                Optional<String> problem = whyNotConnected(connections)
                        .map(why -> "can't connect to " + dataSource + " with the tried user and password (" + why + ")");
                attempts.put(dataSource, problem);
                if (problem.isEmpty()) {
                    triedConnections.add(pool, name.getWord(), user);
                }
            }
        }
    }

    /** Without the message of the driver, which may contain the user or the password. */
    private static Optional<String> whyNotConnected(AgroalConnectionFactoryConfiguration connections) {
        try {
            new ConnectionFactory(connections).createConnection().close();
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(e.getSQLState() == null ? e.getClass().getName() : "SQLSTATE " + e.getSQLState());
        } catch (RuntimeException e) {
            return Optional.of(e.getClass().getName());
        }
    }

    private static String describe(InjectableBean<?> pool) {
        return pool.getQualifiers().stream().filter(DataSource.class::isInstance)
                .map(it -> "the data source " + ((DataSource) it).value()).findFirst().orElse("the default data source");
    }

    @Override
    public String looksAt() {
        return attempts.size() + (attempts.size() == 1 ? " new JDBC connection" : " new JDBC connections");
    }

    @Override
    public boolean hasSeenWork() {
        return !attempts.isEmpty();
    }
}
