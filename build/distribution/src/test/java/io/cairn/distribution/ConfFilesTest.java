package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.AgentConfig;
import io.cairn.coordinator.app.CoordinatorConfig;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.process.Patience;
import io.cairn.process.config.ConfigException;
import io.cairn.process.security.SecuritySettings;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Issued;
import io.cairn.process.tls.CertificateAuthority.Validity;
import io.cairn.process.tls.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files in conf can be used as they are, show every key, and tell the true defaults. */
@Tag("slow")
class ConfFilesTest {
  private static final Path CONF = Path.of("src/conf");

  /** A key that is commented out: no space after the #, or the two of its indentation. */
  private static final Pattern OPTION = Pattern.compile("#(?:  )*\\w+:.*");

  /** The first cell of a row of the tables: one key or several. */
  private static final Pattern DOCUMENTED = Pattern.compile("\\| ((?:`[^`]+`(?:, )?)+) \\|.*");

  /** One whose keys stand in lines of their own; members are a list. */
  private static final Pattern SECTION = Pattern.compile("(?m)^(?!members)([a-z]+):$");

  @TempDir private Path scratch;

  @Test
  void theCoordinatorsFileTellsTheTrueDefaults() throws IOException {
    CoordinatorConfig plain = CoordinatorConfig.read(CONF.resolve("coordinator.yaml"));
    issueCertificates(new PeerName(PeerName.COORDINATOR, "c1"));
    CoordinatorConfig full = CoordinatorConfig.read(withEveryKey("coordinator.yaml"));
    assertEquals(plain.replication(), measured(full.replication()));
    assertEquals(plain.self(), full.self());
    assertEquals(plain.agentLease(), full.agentLease());
    assertEquals(plain.orphanSweep(), full.orphanSweep());
    assertEquals(plain.blobStore(), full.blobStore());
    assertTrue(plain.tls().isEmpty() && full.tls().isPresent(), "TLS is off unless given");
    assertSameSwitches(plain.security(), full.security());
  }

  /** The same with a timeout that is measured, as it is where the key is left out. */
  private static ReplicationSettings measured(ReplicationSettings reported) {
    return new ReplicationSettings(
        reported.membership(),
        reported.directory(),
        reported.bootstrap(),
        reported.electionTimeout(),
        Patience.LONGEST,
        reported.maxElectionDelay(),
        reported.snapshotInterval());
  }

  @Test
  void theAgentsFileTellsTheTrueDefaults() throws IOException {
    AgentConfig plain = AgentConfig.read(CONF.resolve("agent.yaml"));
    issueCertificates(new PeerName(PeerName.AGENT, "a1"));
    AgentConfig full = AgentConfig.read(withEveryKey("agent.yaml"));
    assertEquals(plain.slots(), full.slots());
    assertEquals(plain.advertisedHost(), full.advertisedHost());
    assertEquals(plain.uploadBytesPerSecond(), full.uploadBytesPerSecond());
    assertEquals(plain.stateMemory(), full.stateMemory());
    assertEquals(plain.stopTimeout(), full.stopTimeout());
    assertEquals(plain.pauseUnfencedSinks(), full.pauseUnfencedSinks());
    assertSameSwitches(plain.security(), full.security());
  }

  /** The files that it names are examples; what is on or off without them is a default. */
  private static void assertSameSwitches(SecuritySettings plain, SecuritySettings full) {
    assertEquals(plain.openMetrics(), full.openMetrics());
    assertEquals(plain.allowInsecure(), full.allowInsecure());
    assertFalse(plain.asksPeople() || plain.asksAgents(), "off unless given");
    assertTrue(full.asksPeople() && full.asksAgents(), "every key is uncommented");
  }

  @Test
  void everyKeyIsDocumentedAndShown() throws IOException {
    String reference = Files.readString(Path.of("../../docs/configuration.md"), UTF_8);
    int agent = reference.indexOf("\n## Agent");
    int rest = reference.indexOf("\n## ", agent + 1);
    assertTrue(agent > 0 && rest > agent, "docs/configuration.md has its two tables");
    String security = reference.substring(reference.indexOf("\n## Security"));
    security = security.substring(0, security.indexOf("\n## ", 1));
    String stores = reference.substring(reference.indexOf("| key of both |"));
    security += "\n" + stores.substring(0, stores.indexOf("\n\n"));
    String own = security.replaceAll("(?m)^.*\\| agent \\|.*$", "");
    assertShown(reference.substring(0, agent) + own, "coordinator.yaml");
    String both = security.replaceAll("(?m)^.*\\| coordinator \\|.*$", "");
    assertShown(reference.substring(agent, rest) + both, "agent.yaml");
  }

  private void assertShown(String reference, String name) throws IOException {
    String file = Files.readString(CONF.resolve(name), UTF_8);
    Set<String> documented = new TreeSet<>();
    for (String line : reference.lines().toList()) {
      Matcher row = DOCUMENTED.matcher(line);
      if (row.matches()) {
        for (String cell : row.group(1).split(", ", -1)) {
          documented.add(cell.replace("`", "").replace("[]", ""));
        }
      }
    }
    for (String path : documented) {
      String key = path.substring(path.lastIndexOf('.') + 1);
      assertTrue(
          Pattern.compile("(?m)[#{ ]*\\b" + key + ": ?").matcher(file).find(),
          () -> path + " is documented, but not shown in conf/" + name);
    }
    Set<String> known = known(name);
    assertTrue(known.size() > 12, known::toString);
    known.removeAll(documented);
    assertEquals(Set.of(), known, "known to the code, and not in docs/configuration.md");
  }

  /** All keys of a process, as it names them itself when it meets one that it does not know. */
  private Set<String> known(String name) throws IOException {
    issueCertificates(
        name.startsWith("agent")
            ? new PeerName(PeerName.AGENT, "a1")
            : new PeerName(PeerName.COORDINATOR, "c1"));
    String text = Files.readString(withEveryKey(name), UTF_8);
    Set<String> known = new TreeSet<>(knownBeside(name, text + "qqqqqqqq: 1\n", ""));
    for (Matcher section = SECTION.matcher(text); section.find(); ) {
      String more = text.substring(0, section.end()) + "\n  qqqqqqqq: 1";
      String path = section.group(1);
      known.addAll(knownBeside(name, more + text.substring(section.end()), path + "."));
      known.remove(path); // its keys are documented
    }
    return known;
  }

  private List<String> knownBeside(String name, String text, String section) throws IOException {
    Path file = Files.writeString(scratch.resolve("unknown.yaml"), text, UTF_8);
    ConfigException unknown =
        assertThrows(
            ConfigException.class,
            () -> {
              if (name.startsWith("agent")) {
                AgentConfig.read(file);
              } else {
                CoordinatorConfig.read(file);
              }
            });
    String line = String.valueOf(unknown.getMessage());
    String words = "the keys here are: ";
    assertTrue(line.contains(words), line);
    return Stream.of(line.substring(line.indexOf(words) + words.length()).split(", ", -1))
        .map(key -> section + key)
        .toList();
  }

  /** What the sections of TLS and security name: it is checked like everything else. */
  private void issueCertificates(PeerName peer) throws IOException {
    Instant now = Instant.now();
    Validity validity = new Validity(now.minusSeconds(60), now.plusSeconds(3600));
    CertificateAuthority authority = CertificateAuthority.create("test", validity);
    Issued issued = authority.issue(peer, List.of("127.0.0.1"), validity);
    Files.writeString(scratch.resolve("authorities.pem"), authority.self().certificatePem());
    Files.writeString(scratch.resolve("authority.key"), authority.self().keyPem());
    Files.writeString(scratch.resolve(peer.id() + ".pem"), issued.certificatePem());
    Files.writeString(scratch.resolve(peer.id() + ".key"), issued.keyPem());
    Files.writeString(scratch.resolve("tokens"), "");
    Files.writeString(scratch.resolve("agent.tokens"), "");
    String secret = "0123456789abcdef".repeat(2);
    Files.writeString(scratch.resolve("coordinator.secret"), secret);
    Files.writeString(scratch.resolve("agent.secret"), secret);
  }

  /** The file with every key uncommented; the directories that it names must exist. */
  private Path withEveryKey(String name) throws IOException {
    String text =
        Files.readString(CONF.resolve(name), UTF_8)
            .lines()
            .map(line -> OPTION.matcher(line).matches() ? line.substring(1) : line)
            .collect(Collectors.joining("\n", "", "\n"));
    assertTrue(text.contains("\nhadoop: {}"), name);
    Path file = scratch.resolve(name);
    String here = scratch.toString();
    return Files.writeString(
        file, text.replace("/etc/hadoop/conf", here).replaceAll("/etc/cairn(/tls)?", here), UTF_8);
  }
}
