package io.quarkiverse.raftconfig.it.spring;

import java.util.Collections;
import java.util.List;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.core.env.Environment;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

@Component
@EnableScheduling
record ConfigRefresh(ContextRefresher refresher, Environment environment, @Value("${replicas.current}") List<String> replicas) {
    @Scheduled(fixedDelay = 1000)
    void refreshAfterChanges() {
        var requests = new SimpleClientHttpRequestFactory();
        requests.setConnectTimeout(2000);
        requests.setReadTimeout(5000);
        try {
            var response = RestClient.builder().requestFactory(requests).build()
                    .head().uri(replicas.getFirst() + "/orders/default/orders.").retrieve().toBodilessEntity();
            String newest = response.getHeaders().getFirst("Raft-Config-Revision");
            if (!newest.equals(environment.getProperty("config.client.version"))) refresher.refresh();
        } catch (RestClientException e) {
            Collections.rotate(replicas, -1);  // this replica is down, frozen or cut off
        }
    }
}
