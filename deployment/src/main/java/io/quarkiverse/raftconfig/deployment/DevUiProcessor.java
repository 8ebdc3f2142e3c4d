package io.quarkiverse.raftconfig.deployment;

import io.quarkiverse.raftconfig.runtime.DevUiProperties;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.IsLocalDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.devui.spi.JsonRPCProvidersBuildItem;
import io.quarkus.devui.spi.page.CardPageBuildItem;
import io.quarkus.devui.spi.page.Page;

/** Adds a page to the Dev UI that lists and changes properties. */
final class DevUiProcessor {
    /** Without an HTTP server there is no Dev UI. With the HTTP API, it shows the web console instead. */
    @BuildStep(onlyIf = { RaftConfigEnabled.class, IsLocalDevelopment.class })
    void page(Capabilities capabilities, BuildProducer<CardPageBuildItem> cards,
            BuildProducer<JsonRPCProvidersBuildItem> services) {
        if (capabilities.isPresent(Capability.VERTX_HTTP) && capabilities.isMissing(RaftConfigProcessor.HTTP_API)) {
            CardPageBuildItem card = new CardPageBuildItem();
            card.addPage(Page.webComponentPageBuilder().title("Replicated properties").icon("font-awesome-solid:sliders")
                    .componentLink("qwc-raft-config-properties.js"));
            cards.produce(card);
            services.produce(new JsonRPCProvidersBuildItem(DevUiProperties.class));
        }
    }
}
