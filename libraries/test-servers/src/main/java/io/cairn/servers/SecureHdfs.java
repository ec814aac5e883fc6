package io.cairn.servers;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs an HDFS cluster with Kerberos authentication for tests, together with a Kerberos key
 * distribution center (KDC). HDFS and the KDC each run in their own process and listen on the
 * loopback address. This class is not thread-safe.
 */
public final class SecureHdfs implements Closeable {
  /** The principal of clients. */
  private static final String CLIENT = "cairn";

  private static final String SERVER = "hdfs/localhost";
  private static final int KDC_HEAP_MIB = 128;
  private static final int HDFS_HEAP_MIB = 384;

  private final Path directory;
  private final String realm;
  private final Path krb5;
  private final ChildProcess kdc;
  private final ChildProcess hdfs;

  private SecureHdfs(Path directory, String realm, Path krb5, ChildProcess kdc, ChildProcess hdfs) {
    this.directory = directory;
    this.realm = realm;
    this.krb5 = krb5;
    this.kdc = kdc;
    this.hdfs = hdfs;
  }

  /**
   * Starts the KDC and HDFS, and waits until files can be written.
   *
   * @param directory an existing directory for all data, configuration files and logs
   * @param ticketSeconds the lifetime of a Kerberos ticket
   */
  public static SecureHdfs start(Path directory, int ticketSeconds) throws IOException {
    List<String> arguments =
        List.of(
            directory.toString(),
            Integer.toString(ticketSeconds),
            CLIENT,
            SERVER,
            "HTTP/localhost");
    ChildProcess kdc =
        ServerProcess.start(
            ServerProcess.of(Jvm.plain().quick(KDC_HEAP_MIB), "KdcMain", arguments),
            "kdc",
            directory);
    try {
      String[] readyDetails = ServerProcess.readyDetails(kdc).split(" ", 2);
      Path krb5 = Path.of(readyDetails[1]);
      Path servers = directory.resolve("servers.xml");
      Map<String, String> client = client(readyDetails[0], directory);
      Files.writeString(servers, xml(servers(client, readyDetails[0], directory)));
      Files.writeString(directory.resolve("core-site.xml"), xml(client));
      Launch launch =
          ServerProcess.of(
              Jvm.plain().quick(HDFS_HEAP_MIB).with("-Djava.security.krb5.conf=" + krb5),
              "SecureHdfsMain",
              List.of(directory.resolve("hdfs").toString(), servers.toString()));
      ChildProcess hdfs = ServerProcess.start(launch, "hdfs", directory);
      return new SecureHdfs(directory, readyDetails[0], krb5, kdc, hdfs);
    } catch (IOException e) {
      kdc.close();
      throw e;
    }
  }

  private static Map<String, String> client(String realm, Path directory) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("hadoop.security.authentication", "kerberos");
    settings.put("dfs.namenode.kerberos.principal", SERVER + "@" + realm);
    settings.put("dfs.data.transfer.protection", "authentication");
    settings.put("dfs.replication", "1");
    settings.put("cairn.kerberos.principal", CLIENT + "@" + realm);
    settings.put("cairn.kerberos.keytab", directory.resolve("all.keytab").toString());
    return settings;
  }

  private static Map<String, String> servers(
      Map<String, String> client, String realm, Path directory) {
    Map<String, String> settings = new LinkedHashMap<>(client);
    String keytab = directory.resolve("all.keytab").toString();
    settings.put("dfs.namenode.keytab.file", keytab);
    settings.put("dfs.datanode.keytab.file", keytab);
    settings.put("dfs.datanode.kerberos.principal", SERVER + "@" + realm);
    settings.put("dfs.web.authentication.kerberos.principal", "HTTP/localhost@" + realm);
    settings.put("dfs.web.authentication.kerberos.keytab", keytab);
    settings.put("dfs.block.access.token.enable", "true");
    settings.put("ignore.secure.ports.for.testing", "true");
    settings.put("hadoop.kerberos.min.seconds.before.relogin", "1");
    return settings;
  }

  private static String xml(Map<String, String> settings) {
    StringBuilder xml = new StringBuilder("<configuration>\n");
    settings.forEach(
        (key, value) ->
            xml.append("  <property><name>")
                .append(key)
                .append("</name><value>")
                .append(value)
                .append("</value></property>\n"));
    return xml.append("</configuration>\n").toString();
  }

  /** Returns the root URI of the file system. */
  public URI uri() {
    return URI.create(ServerProcess.readyDetails(hdfs));
  }

  /** Returns the file to set as {@code java.security.krb5.conf}. */
  public Path krb5() {
    return krb5;
  }

  /** Returns the directory that contains the clients' {@code core-site.xml}. */
  public Path confDir() {
    return directory;
  }

  /** Returns the principal that clients log in as. */
  public String principal() {
    return CLIENT + "@" + realm;
  }

  /** Returns the keytab file with the clients' key. */
  public Path keytab() {
    return directory.resolve("all.keytab");
  }

  /** Suspends or resumes the KDC's process. */
  public void hangKdc(boolean hang) throws IOException, InterruptedException {
    kdc.signal(hang ? Signal.STOP : Signal.CONT);
  }

  @Override
  public void close() throws IOException {
    hdfs.stop(ServerProcess.STOP_BOUND);
    kdc.kill();
  }
}
