package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/** Rejects a write that leaves a client of the {@link StoredCredentialsProvider} without a login, or with half of one. */
public class CredentialsConfigValidator implements ExtensionConfigValidator {
    private static final String OWNER = "the credentials provider";

    private final StoredCredentialsProvider provider;

    CredentialsConfigValidator(StoredCredentialsProvider provider) {
        this.provider = provider;
    }

    @Override
    public List<Step> steps() {
        return provider.uses().stream().flatMap(use -> {
            String both = use.name() + ".user and " + use.name() + ".password";
            return Stream.of(
                    new Step(OWNER, "both " + both + ", or neither. Change them in one write", () -> requireWhole(use),
                            name -> false).failingAfterStart(),
                    new Step(OWNER, "values for " + both + ", because the application has no other login",
                            () -> use.login(use.loginsOfClients()), name -> false));
        }).toList();
    }

    @Override
    public List<Replacement> replacements() {
        return provider.uses().stream().flatMap(CredentialsUse::replacements).toList();
    }

    /** The provider ignores half a login, so its writer would wrongly believe that it is in use. */
    private static void requireWhole(CredentialsUse use) {
        if (use.hasHalfALogin()) {
            throw new IllegalStateException("half a login");
        }
    }
}
