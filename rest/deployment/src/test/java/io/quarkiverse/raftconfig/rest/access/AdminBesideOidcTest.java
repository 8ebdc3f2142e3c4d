package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWith;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;

import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** An application that accepts bearer tokens. {@link IdentityProviderTest} has one with a login page. */
@Tag("applications")
class AdminBesideOidcTest {
    private static final String PRIVATE_KEY = "test.private-key";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = withNewKeys(new QuarkusUnitTest())
            .withApplicationRoot(jar -> jar.addClasses(AdminPassword.class, AccountResource.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-oidc", Version.getVersion())))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideConfigKey("quarkus.devservices.enabled", "false")
            .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);

    @Test
    void opensOnlyTheApiAndTheConsole() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
        AdminPassword.isUnknownTo(AccountResource.PATHS);
        AdminPassword.as("admin", AdminPassword.VALUE).get("/account").then().statusCode(401);
    }

    @Test
    void theUsersOfTheApplicationKeepTheirRights() throws GeneralSecurityException {
        get("/account").then().statusCode(401).header("WWW-Authenticate", startsWith("Bearer"));
        given().auth().oauth2(token("user")).get("/account").then().statusCode(200).body(equalTo("ann"));
        given().auth().oauth2(token("user")).get(AdminPassword.API + "properties").then().statusCode(403);
        given().auth().oauth2(token("raft-config-read")).get(AdminPassword.API + "properties").then().statusCode(200);
    }

    /** The tests run in another class loader, so they get the private key from the configuration. */
    private static QuarkusUnitTest withNewKeys(QuarkusUnitTest application) {
        try {
            KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
            Base64.Encoder base64 = Base64.getEncoder();
            return application
                    .overrideConfigKey("quarkus.oidc.public-key", base64.encodeToString(keys.getPublic().getEncoded()))
                    .overrideConfigKey(PRIVATE_KEY, base64.encodeToString(keys.getPrivate().getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String token(String role) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String claims = "{\"sub\":\"ann\",\"iat\":1,\"exp\":4000000000,\"groups\":[\"" + role + "\"]}";
        String signed = base64.encodeToString("{\"alg\":\"RS256\"}".getBytes(UTF_8)) + "."
                + base64.encodeToString(claims.getBytes(UTF_8));
        byte[] key = Base64.getDecoder().decode(ConfigProvider.getConfig().getValue(PRIVATE_KEY, String.class));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(key)));
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + base64.encodeToString(signature.sign());
    }
}
