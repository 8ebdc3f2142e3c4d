package io.quarkiverse.raftconfig.it.spring;

import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;

/** The properties of the tests. */
@Component
@ConfigurationProperties("orders")
public class Orders {
    private Map<String, String> texts = Map.of();
    private Map<String, Integer> fees = Map.of();
    private List<String> tags = List.of();

    public Map<String, String> getTexts() {
        return texts;
    }

    public void setTexts(Map<String, String> texts) {
        this.texts = texts;
    }

    public Map<String, Integer> getFees() {
        return fees;
    }

    public void setFees(Map<String, Integer> fees) {
        this.fees = fees;
    }

    public List<String> getTags() {
        return tags;
    }

    public void setTags(List<String> tags) {
        this.tags = tags;
    }
}
