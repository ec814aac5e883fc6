package io.cairn.storage.blob;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.servers.MemoryS3;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.hadoop.conf.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Where the credentials for S3 come from. S3 and STS are servers of this test on loopback, and the
 * instance metadata service is switched off, so no provider can reach anything else.
 */
@Tag("slow")
class S3CredentialsTest {

  private static final String GRANTED =
      "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>"
          + "<AccessKeyId>OFROLE</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>"
          + "<SessionToken>session</SessionToken><Expiration>2100-01-01T00:00:00Z</Expiration>"
          + "</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";
  private static final String DENIED =
      "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>";

  @TempDir private Path directory;

  private final Properties original = (Properties) System.getProperties().clone();
  private final Map<String, String> settings = new HashMap<>();
  private MemoryS3 s3;
  private HttpServer sts;

  @BeforeEach
  void start() throws IOException {
    s3 = MemoryS3.start();
    sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sts.createContext("/", S3CredentialsTest::exchangeToken);
    sts.start();
    String mock = "http://localhost:" + sts.getAddress().getPort();
    System.setProperty("aws.endpointUrlSts", mock);
    System.setProperty("aws.ec2MetadataServiceEndpoint", mock);
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.region", "us-east-1");
    assumeTrue(
        System.getenv().keySet().stream()
            .noneMatch(name -> name.matches("AWS_(ACCESS_KEY_ID|CONTAINER_.*)")),
        "the machine's own credentials must not be used");
    settings.putAll(s3.client());
    settings.remove("fs.s3a.access.key");
    settings.remove("fs.s3a.secret.key");
  }

  @AfterEach
  void stop() {
    System.setProperties(original);
    sts.stop(0);
    s3.close();
  }

  private static void exchangeToken(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    boolean trusted = form.contains("WebIdentityToken=trusted");
    byte[] answer = (trusted ? GRANTED : DENIED).getBytes(UTF_8);
    exchange.sendResponseHeaders(trusted ? 200 : 403, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  @Test
  void aWebIdentityIsUsedWithoutSettingsOnceItsTokenIsTrusted() throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "stranger");
    System.setProperty("aws.webIdentityTokenFile", token.toString());
    System.setProperty("aws.roleArn", "arn:aws:iam::000000000000:role/test");
    try (BlobStore store = open()) {
      assertHasNoCredentials(store, "Status Code: 403");
      Files.writeString(token, "trusted");
      awaitKey(store, "OFROLE");
    }
  }

  @Test
  void aCredentialsFileIsReadAgainWhenItChanges() throws IOException {
    Path file = directory.resolve("credentials");
    settings.put(S3CredentialSources.FILE, file.toString());
    settings.put(S3CredentialSources.PROFILE, "cairn");
    try (BlobStore store = open()) {
      assertHasNoCredentials(store, file + " cannot be read");
      Files.writeString(file, profile("FIRST"));
      awaitKey(store, "FIRST");
      Files.writeString(file, profile("SECOND"));
      awaitKey(store, "SECOND");
    }
  }

  @Test
  void theLastCredentialsStayInUseWhileTheFileIsIncomplete() throws IOException {
    Path file = Files.writeString(directory.resolve("credentials"), profile("FIRST"));
    Configuration configuration = new Configuration(false);
    configuration.set(S3CredentialSources.FILE, file.toString());
    configuration.set(S3CredentialSources.PROFILE, "cairn");
    try (S3CredentialsFile provider = new S3CredentialsFile(configuration)) {
      assertEquals("FIRST", provider.resolveCredentials().accessKeyId());
      Files.writeString(file, "[cairn]\naws_access_key_id = SECOND\n");
      provider.read();
      assertEquals("FIRST", provider.resolveCredentials().accessKeyId());
    }
  }

  @Test
  void theEnvironmentChoosesTheSourceInPlaceOfTheMachinesRole() {
    Configuration none = new Configuration(false);
    assertEquals(Map.of(), S3CredentialSources.defaults(none, Map.of("AWS_ROLE_ARN", "r")));
    String role =
        S3CredentialSources.defaults(
                none, Map.of("AWS_ROLE_ARN", "r", "AWS_WEB_IDENTITY_TOKEN_FILE", "/token"))
            .get(S3CredentialSources.PROVIDERS);
    assertTrue(role.endsWith(".WebIdentityTokenFileCredentialsProvider"), role);
    assertFalse(role.contains("IAMInstance"), role);
    Map<String, String> file =
        S3CredentialSources.defaults(
            none, Map.of("AWS_SHARED_CREDENTIALS_FILE", "/keys", "AWS_PROFILE", "p"));
    assertTrue(file.get(S3CredentialSources.PROVIDERS).endsWith(S3CredentialsFile.class.getName()));
    assertEquals("/keys", file.get(S3CredentialSources.FILE));
    assertEquals("p", file.get(S3CredentialSources.PROFILE));
  }

  private BlobStore open() throws IOException {
    return BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), settings);
  }

  private static String profile(String key) {
    return "[cairn]\naws_access_key_id = " + key + "\naws_secret_access_key = secret\n";
  }

  private static void assertHasNoCredentials(BlobStore store, String detail) {
    String message = assertThrows(IOException.class, () -> store.exists("f")).getMessage();
    assertTrue(message.startsWith(StoreTrouble.NO_CREDENTIALS.cause()), message);
    assertTrue(message.contains(detail), message);
  }

  private void awaitKey(BlobStore store, String key) {
    long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!s3.lastAuthorization().contains("Credential=" + key + "/")) {
      try {
        assertFalse(store.exists("f"));
        assertTrue(System.nanoTime() - deadline < 0, s3.lastAuthorization());
      } catch (IOException e) {
        assertTrue(System.nanoTime() - deadline < 0, e.toString());
      }
    }
  }
}
