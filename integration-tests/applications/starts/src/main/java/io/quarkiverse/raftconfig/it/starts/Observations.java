package io.quarkiverse.raftconfig.it.starts;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.rest.client.inject.RestClient;

import io.agroal.api.AgroalDataSource;
import io.quarkus.cache.runtime.CacheConfig;
import io.quarkus.restclient.config.RestClientsConfig;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.smallrye.faulttolerance.runtime.QuarkusFaultToleranceOperationProvider;
import io.quarkus.vertx.http.runtime.VertxHttpConfig;
import io.smallrye.config.Secret;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.faulttolerance.config.FaultToleranceOperation;

/** Uses each part of the application, and says what it works with. */
@Singleton
public class Observations {

    @Inject
    Shop shop;

    @Inject
    BeanStyle bean;

    @Inject
    Fields fields;

    @Inject
    Coffee coffee;

    @Inject
    Jobs jobs;

    @RestClient
    @Inject
    Bank bank;

    @Inject
    Scheduler scheduler;

    @Inject
    AgroalDataSource database;

    @Inject
    QuarkusFaultToleranceOperationProvider operations;

    @Inject
    SmallRyeConfig config;

    private final Payment payment;

    Observations(Instance<Payment> payments) {
        payment = payments.get();
    }

    /** @throws RuntimeException if a part can't work with its configuration */
    Map<String, String> all() {
        Map<String, Object> all = new TreeMap<>();
        addMappings(all);
        addFields(all);
        addExtensions(all);
        all.put("greeting", config.getOptionalValue("door.greeting", String.class));
        all.put("tried", config.getOptionalValue("tried.rate", String.class));
        all.put("nothing", "");
        return all.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().toString()));
    }

    private void addMappings(Map<String, Object> all) {
        all.put("name", shop.name());
        all.put("seats", shop.seats());
        all.put("delay", shop.delay());
        all.put("floor", shop.floor());
        all.put("closedOn", shop.closedOn());
        all.put("host", shop.host());
        all.put("pin", shop.pin().map(Secret::get));
        all.put("rent", shop.rent());
        all.put("color", shop.color());
        all.put("sizes", shop.sizes());
        all.put("labels", shop.labels());
        all.put("byYear", shop.byYear());
        all.put("codes", shop.codes());
        all.put("stock", shop.stock());
        all.put("masks", shop.masks());
        all.put("flags", shop.flags());
        all.put("weights", shop.weights());
        all.put("fees", shown(shop.fees(), Observations::shown));
        all.put("steps", shop.steps().stream().map(Observations::shown).toList());
        all.put("tip", shop.tip().map(Observations::shown));
        all.put("offers", shown(shop.offers(), Shop.Offer::price));
        all.put("tills", shown(shop.tills(), Shop.Till::drawers));
        all.put("doors", shown(shop.doors(), Shop.Till::drawers));
        all.put("zip", shop.address().zip());
        all.put("retries", bean.getRetries());
        all.put("beanPool", bean.getPool().map(BeanStyle.Pool::getMaxSize));
        all.put("perDay", fields.rates.get().perDay());
        all.put("rateOffers", shown(fields.rates.get().offers(), Shop.Offer::price));
        all.put("most", fields.limits.most);
    }

    private void addFields(Map<String, Object> all) {
        all.put("mass", fields.mass);
        all.put("prices", fields.prices);
        all.put("ports", fields.ports);
        all.put("zones", fields.zones.map(TreeSet::new));
        all.put("levels", Arrays.toString(fields.levels));
        all.put("deposit", fields.deposit);
        all.put("queuePort", fields.queuePort);
        all.put("queueLength", fields.queueLength.get());
        all.put("barrier", fields.barrier.get());
        all.put("motto", fields.motto);
        all.put("payment", payment.getClass().getSimpleName());
    }

    private void addExtensions(Map<String, Object> all) {
        coffee.recommend();
        FaultToleranceOperation operation = operations.getOperationCache().values().iterator().next();
        all.put("timeout", operation.getTimeout().value() + " " + operation.getTimeout().unit());
        all.put("retry", operation.getRetry().maxRetries() + " " + operation.getRetry().delay() + " "
                + operation.getRetry().maxDuration() + " " + Arrays.toString(operation.getRetry().abortOn()));
        all.put("breaker", operation.hasCircuitBreaker() ? operation.getCircuitBreaker().failureRatio() : "off");
        all.put("report", String.valueOf(scheduler.getScheduledJob("report")));
        all.put("sweep", String.valueOf(scheduler.getScheduledJob("sweep")));
        RestClientsConfig.RestClientConfig client = config.getConfigMapping(RestClientsConfig.class).getClient(Bank.class);
        all.put("readTimeout", client.readTimeout());
        all.put("connections", client.connectionPoolSize());
        all.put("redirects", client.followRedirects() + " " + client.maxRedirects());
        all.put("crop", bank.crop());
        all.put("bodySize", config.getConfigMapping(VertxHttpConfig.class).limits().maxBodySize().map(it -> it.asBigInteger()));
        var pool = database.getConfiguration().connectionPoolConfiguration();
        all.put("pool", pool.minSize() + " " + pool.maxSize());
        all.put("cache", jobs.total(1) + " " + shown(config.getConfigMapping(CacheConfig.class).caffeine().cachesConfig(),
                it -> it.maximumSize() + " " + it.expireAfterWrite()));
    }

    private static String shown(Shop.Fee fee) {
        return fee.percent() + " " + fee.label();
    }

    private static <T> Map<String, Object> shown(Map<String, T> groups, Function<T, Object> shown) {
        Map<String, Object> all = new TreeMap<>();
        groups.forEach((key, group) -> all.put(key, shown.apply(group)));
        return all;
    }
}
