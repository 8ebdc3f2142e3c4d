package io.quarkiverse.raftconfig.it.twins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A user that this bean holds, and a password that only a live bean reads. */
@Singleton
class Logins implements Shapes {
    @ConfigProperty(name = "ftp.user", defaultValue = "main")
    String user;
    @Inject
    Ftp ftp;

    @Override
    public void behavior(Report report) {
        report.add("ftp.user", ftp::user);
        report.add("ftp.password", ftp::password);
    }

    @ApplicationScoped
    static class Ftp {
        @ConfigProperty(name = "ftp.user", defaultValue = "main")
        String user;
        @ConfigProperty(name = "ftp.password", defaultValue = "main")
        String password;

        String user() {
            return user;
        }

        String password() {
            return password;
        }
    }
}
