package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.examples.flights.FlightDelays;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.ClusterTls;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import io.cairn.process.security.Role;
import io.cairn.process.tls.PeerName;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's recipe with a real nginx, a real browser and the command. Of the recipe's three
 * coordinators only the last is up, which is cheap and makes nginx pass over the others.
 */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReverseProxyIT {
  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final Path MANUAL = Path.of("../docs/security.md");
  private static final int PADDING_BYTES = 20_000_000;

  /** What a machine's own nginx.conf has around the recipe, with all files in one directory. */
  private static final String AROUND =
      """
      daemon off; master_process off; pid pid; events {}
      http {
        access_log access.log;
        client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi;
        uwsgi_temp_path uwsgi; scgi_temp_path scgi;
        # These stand for the cookies of a single sign-on.
        add_header Set-Cookie "a=PART; Path=/" always;
        add_header Set-Cookie "b=PART; Path=/" always;
        add_header Set-Cookie "c=PART; Path=/" always;
        include recipe.conf;
      }
      """
          .replace("PART", "x".repeat(4_000));

  @TempDir private Path directory;

  @Test
  void theCommandAndTheDashboardWorkBelowThePrefixOfTheRecipe() throws Exception {
    Browser.assumeInstalled();
    assumeTrue(Files.isExecutable(NGINX), "the recipe is not tested: install nginx");
    ClusterPlan plan =
        ClusterPlan.small("reverse-proxy", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1"), 8, List.of())
            .withTls()
            .withAccess();
    List<Integer> ports = FreePorts.find(3);
    String address = "https://127.0.0.1:" + ports.get(0) + "/cairn";
    LocalCluster cluster = LocalCluster.create(plan, Unhurried.of(plan), System.out::println);
    try (cluster) {
      cluster.start();
      try (ChildProcess nginx = startNginx(cluster, ports);
          Browser browser = Browser.start()) {
        submitLargeJar(cluster, address);
        JobHandle job = JobHandle.of(cluster, FlightDelays.NAME);
        job.awaitRunning();

        browser.followEventsOnly();
        browser.open(address); // nginx adds the final slash.
        browser.fillForm("token", cluster.access().orElseThrow().token(Role.ADMIN));
        browser.click("Log in");
        browser.awaitRow(FlightDelays.NAME, "RUNNING");
        var beforeLogin = browser.complaints();
        assertTrue(
            beforeLogin.stream().allMatch(line -> line.contains("401")), beforeLogin.toString());
        openEveryPage(browser, job);
        takeSavepoint(browser, job);
        assertEquals(List.of(), browser.complaints(), nginx.described());

        cluster.kill("c1");
        browser.go("#/members");
        browser.awaitText("the proxy reaches no coordinator");
        String said = CliResult.at(address, withCredentials(cluster, "job", "list")).err();
        assertTrue(said.contains("502: it reaches no coordinator"), said);
      }
    }
  }

  private ChildProcess startNginx(LocalCluster cluster, List<Integer> ports) throws IOException {
    ClusterTls tls = cluster.tls().orElseThrow();
    List<Path> own = tls.certify(PeerName.AGENT, "proxy", Instant.now().plus(Duration.ofDays(1)));
    Map<String, Object> standsFor =
        Map.of(
            "listen 443",
            "listen 127.0.0.1:" + ports.get(0),
            "c1.example:7301",
            "127.0.0.1:" + ports.get(1),
            "c2.example:7301",
            "127.0.0.1:" + ports.get(2),
            "c3.example:7301",
            cluster.adminAddress("c1"),
            "cairn.example",
            "localhost",
            "/etc/nginx/ops.pem",
            own.get(0),
            "/etc/nginx/ops.key",
            own.get(1),
            "/etc/nginx/authorities.pem",
            tls.authorities(),
            // The timeout includes the TLS handshake, which may be slow on a busy machine.
            "proxy_connect_timeout 2s",
            "proxy_connect_timeout 60s");
    String recipe = Files.readString(MANUAL).replaceFirst("(?s).*```nginx\n(.*?)```.*", "$1");
    for (Map.Entry<String, Object> word : standsFor.entrySet()) {
      assertTrue(recipe.contains(word.getKey()), "the recipe has " + word.getKey());
      recipe = recipe.replace(word.getKey(), word.getValue().toString());
    }
    Files.writeString(directory.resolve("recipe.conf"), recipe);
    Path config = Files.writeString(directory.resolve("nginx.conf"), AROUND);
    ChildProcess nginx =
        Launch.of(NGINX.toString(), "-e", "stderr", "-p", directory + "/", "-c", config.toString())
            .endingWithParent(Signal.KILL)
            .start("nginx", directory.resolve("nginx.log"));
    // nginx writes this file after it has bound its port.
    Await.until(Browser.BOUND, () -> Files.exists(directory.resolve("pid")), nginx::described);
    return nginx;
  }

  private void submitLargeJar(LocalCluster cluster, String address) throws IOException {
    Path jar = Files.copy(ExampleFiles.jar(), directory.resolve("large.jar"));
    byte[] padding = new byte[PADDING_BYTES];
    new Random(1).nextBytes(padding);
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Files.write(entries.getPath("padding"), padding);
    }
    CliResult result =
        CliResult.at(
            address,
            withCredentials(
                cluster,
                "job",
                "submit",
                jar.toString(),
                "--class=" + FlightDelays.class.getName(),
                "--name=" + FlightDelays.NAME,
                "--interval=0",
                "--parallelism=1",
                "--set=input=" + ExampleFiles.FLIGHTS.toUri(),
                "--set=output=" + cluster.directory().resolve("output").toUri(),
                "--set=repeat=" + FlightDelaysRun.ENDLESS,
                "--set=ratePerSecond=100"));
    assertEquals(0, result.exit(), result.output());
  }

  private List<String> withCredentials(LocalCluster cluster, String... words) throws IOException {
    Path token = directory.resolve("token");
    Files.writeString(token, cluster.access().orElseThrow().token(Role.OPERATOR));
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--token-file=" + token);
    all.add("--authorities=" + cluster.tls().orElseThrow().authorities());
    all.add("--request-timeout=60");
    return all;
  }

  private static void openEveryPage(Browser browser, JobHandle job) throws IOException {
    String ofJob = "#/jobs/" + job.id();
    long checkpoint = job.takeCheckpoint();
    List<List<String>> pages =
        List.of(
            List.of("#/timeline", "Everything"),
            List.of("#/members", "Coordinators"),
            List.of("#/storage", "Space of retained checkpoints"),
            List.of("#/submit", "Pool, whose agents load the jar"),
            List.of(ofJob + "/logs", "Logs of " + job.name()),
            List.of(ofJob + "/settings", "intervalMillis"),
            List.of(ofJob + "/inspect", "recorded in the audit log"),
            List.of(ofJob + "/checkpoints/" + checkpoint, "by-airport/0"),
            List.of(ofJob + "/operators/by-airport", "Checkpoints, the last"),
            List.of(ofJob, "Checkpoints, the last"));
    for (List<String> page : pages) {
      browser.go(page.get(0));
      browser.awaitText(page.get(1));
    }
    browser.screenshot("behind-proxy");
  }

  private static void takeSavepoint(Browser browser, JobHandle job) {
    browser.go("#/jobs/" + job.id() + "/savepoints");
    browser.click("Take a savepoint");
    browser.fill("name", "by-click");
    browser.confirm("Take it");
    browser.awaitRow("by-click", "COMPLETED");
    // The page does not poll, so only the event stream can tell it of this savepoint.
    job.command(client -> client.createSavepoint("by-another"));
    browser.awaitRow("by-another", "COMPLETED");
  }
}
