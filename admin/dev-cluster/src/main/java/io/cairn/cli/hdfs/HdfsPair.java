package io.cairn.cli.hdfs;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.storage.blob.AppendingStore;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.LocatedFileStatus;
import org.apache.hadoop.fs.RemoteIterator;
import org.apache.hadoop.ha.HAServiceProtocol;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.ExtendedBlock;
import org.apache.hadoop.hdfs.protocol.HdfsLocatedFileStatus;
import org.apache.hadoop.hdfs.protocol.OpenFilesIterator.OpenFilesType;
import org.apache.hadoop.hdfs.server.datanode.DatanodeUtil;
import org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider;
import org.apache.hadoop.hdfs.tools.NNHAServiceTarget;
import org.apache.hadoop.ipc.RPC;

/**
 * Runs HDFS as companies do, with a process for each server: two NameNodes, three JournalNodes and
 * three DataNodes. Timeouts, heartbeats and the placement of blocks keep Hadoop's defaults. This
 * class chooses the active NameNode, as a failover controller would.
 */
public final class HdfsPair implements HdfsProcesses {
  public static final List<String> DATANODES = List.of("datanode1", "datanode2", "datanode3");
  private static final List<String> NAMENODES = List.of("namenode1", "namenode2");
  private static final List<String> JOURNALS =
      List.of("journalnode1", "journalnode2", "journalnode3");

  private static final int PORTS = 2 * 2 + 3 * 2 + 3 * 3;
  private static final Duration BOUND = Duration.ofMinutes(3);

  private final Path directory;
  private final Iterator<Integer> ports;
  private final Map<String, String> client = new TreeMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, ChildProcess> processes = new HashMap<>();
  private String active = NAMENODES.get(0);

  private HdfsPair(Path directory) throws IOException {
    this.directory = directory;
    this.ports = FreePorts.find(PORTS).iterator();
  }

  /**
   * Formats the file system, starts all servers, and returns when files can be written.
   *
   * @param settings further Hadoop properties for the servers
   */
  public static HdfsPair launch(Path directory, Map<String, String> settings)
      throws IOException, InterruptedException {
    HdfsPair pair = new HdfsPair(directory);
    try {
      pair.configure(settings);
      pair.startAll();
      return pair;
    } catch (IOException | InterruptedException | RuntimeException e) {
      pair.close();
      throw e;
    }
  }

  private void configure(Map<String, String> settings) throws IOException {
    Stream.of(JOURNALS, NAMENODES, DATANODES)
        .flatMap(List::stream)
        .forEach(server -> addresses.put(server, freeAddress()));
    client.put("dfs.replication", "3");
    client.put("dfs.nameservices", "pair");
    client.put("dfs.ha.namenodes.pair", String.join(",", NAMENODES));
    client.put(
        "dfs.client.failover.proxy.provider.pair", ConfiguredFailoverProxyProvider.class.getName());

    for (String server : NAMENODES) {
      client.put("dfs.namenode.rpc-address.pair." + server, address(server));
      client.put("dfs.namenode.http-address.pair." + server, freeAddress());
    }
    String journals = JOURNALS.stream().map(this::address).collect(Collectors.joining(";"));
    for (String server : addresses.keySet()) {
      Path home = Files.createDirectories(directory.resolve(server));
      Map<String, String> own = new TreeMap<>(client);
      own.put("fs.defaultFS", uri().toString());
      own.put("hadoop.tmp.dir", home.toString());
      own.put("dfs.namenode.shared.edits.dir", "qjournal://" + journals + "/pair");
      own.put("dfs.namenode.safemode.extension", "0");
      if (NAMENODES.contains(server)) {
        own.put("dfs.ha.namenode.id", server);
      } else if (JOURNALS.contains(server)) {
        own.put("dfs.journalnode.rpc-address", address(server));
        own.put("dfs.journalnode.http-address", freeAddress());
        own.put("dfs.journalnode.edits.dir", home.resolve("edits").toString());
      } else {
        own.put("dfs.datanode.address", address(server));
        own.put("dfs.datanode.http.address", freeAddress());
        own.put("dfs.datanode.ipc.address", freeAddress());
        own.put(HdfsServerMain.SLOW_WHILE, slowWhile(server).toString());
      }
      own.putAll(settings);
      HdfsProcesses.write(own, home.resolve("server.xml"));
    }
  }

  private String freeAddress() {
    return "127.0.0.1:" + ports.next();
  }

  private void startAll() throws IOException, InterruptedException {

    startTogether(JOURNALS);
    run("format", active).awaitSuccess(BOUND);
    Path formatted = directory.resolve(active).resolve("dfs");
    try (Stream<Path> all = Files.walk(formatted)) {
      for (Path each : all.toList()) {
        Files.copy(
            each, directory.resolve(standby()).resolve("dfs").resolve(formatted.relativize(each)));
      }
    }
    startTogether(servers());
    nameNode(active, HAServiceProtocol::transitionToActive);
    awaitWritable();
  }

  private void startTogether(List<String> servers) throws IOException {
    for (String server : servers) {
      processes.put(server, run(server.substring(0, server.length() - 1), server));
    }
    for (String server : servers) {
      Objects.requireNonNull(processes.get(server)).awaitReady(BOUND);
    }
  }

  /** Eight optimizing compilers would take the processor from the cluster under test. */
  private ChildProcess run(String action, String server) throws IOException {
    Path home = directory.resolve(server);
    return HdfsServers.launch(action, home.resolve("server.xml"), home, "-XX:TieredStopAtLevel=1");
  }

  @Override
  public URI uri() {
    return URI.create("hdfs://pair");
  }

  @Override
  public Map<String, String> clientSettings() {
    return Collections.unmodifiableMap(client);
  }

  @Override
  public List<String> servers() {
    return Stream.concat(NAMENODES.stream(), DATANODES.stream()).toList();
  }

  /** Returns the address by which clients know a server. */
  public String address(String server) {
    return Objects.requireNonNull(addresses.get(server), server);
  }

  /** Returns the file whose presence makes a DataNode slow. */
  public Path slowWhile(String dataNode) {
    return directory.resolve(dataNode).resolve("slow");
  }

  public String active() {
    return active;
  }

  public String standby() {
    return NAMENODES.get(1 - NAMENODES.indexOf(active));
  }

  /** Makes the standby active. The other NameNode must be dead or frozen. */
  public void failOver() throws IOException {
    active = standby();
    nameNode(active, HAServiceProtocol::transitionToActive);
  }

  /** Kills all DataNodes at once, and starts them again. */
  public void restartDataNodes() throws IOException {
    DATANODES.forEach(this::kill);
    startTogether(DATANODES);
  }

  /** Lets the standby answer reads. */
  public void observe() throws IOException {
    nameNode(standby(), HAServiceProtocol::transitionToObserver);
  }

  private interface Transition {
    void of(HAServiceProtocol server, HAServiceProtocol.StateChangeRequestInfo by)
        throws IOException;
  }

  private void nameNode(String server, Transition transition) throws IOException {
    Configuration conf = clientConf();
    HAServiceProtocol proxy =
        new NNHAServiceTarget(conf, "pair", server).getProxy(conf, (int) BOUND.toMillis());
    try {
      transition.of(
          proxy,
          new HAServiceProtocol.StateChangeRequestInfo(
              HAServiceProtocol.RequestSource.REQUEST_BY_USER));
    } finally {
      RPC.stopProxy(proxy);
    }
  }

  /** Returns the paths of the files that are open for writing. */
  public List<String> openFiles() throws IOException {
    List<String> open = new ArrayList<>();
    try (DistributedFileSystem files = connect()) {
      var all = files.listOpenFiles(EnumSet.of(OpenFilesType.ALL_OPEN_FILES), "/");
      while (all.hasNext()) {
        open.add(all.next().getFilePath());
      }
    }
    return open;
  }

  /**
   * Returns the closed files that have a block on fewer than two disks. A file that was synced
   * while it was open also counts the unfinished replica of a DataNode that has left its pipeline.
   */
  public List<String> singleReplicas() throws IOException {
    List<String> single = new ArrayList<>();
    try (DistributedFileSystem files = connect()) {
      search(files, new org.apache.hadoop.fs.Path("/"), single);
    }
    return single;
  }

  private void search(
      DistributedFileSystem files, org.apache.hadoop.fs.Path parent, List<String> single)
      throws IOException {
    try {
      for (RemoteIterator<LocatedFileStatus> all = files.listLocatedStatus(parent);
          all.hasNext(); ) {
        HdfsLocatedFileStatus each = (HdfsLocatedFileStatus) all.next();
        if (each.isDirectory()) {
          search(files, each.getPath(), single);
        } else if (!each.getLocatedBlocks().isUnderConstruction()
            && each.getLocatedBlocks().getLocatedBlocks().stream()
                .anyMatch(block -> disksWith(each, block.getBlock()) < 2)
            && files.exists(each.getPath())) {
          single.add(each.getPath().toString());
        }
      }
    } catch (FileNotFoundException e) {
      // The directory has been deleted meanwhile.
    }
  }

  /** Looks at the disks, because the NameNode hears of a replica only after a delay. */
  private long disksWith(LocatedFileStatus file, ExtendedBlock block) {
    boolean synced = file.getPath().getName().contains(AppendingStore.MARK);
    String below = "dfs/data/current/" + block.getBlockPoolId() + "/current";
    return DATANODES.stream()
        .map(server -> directory.resolve(server).resolve(below).toFile())
        .filter(
            pool -> {
              File finished =
                  DatanodeUtil.idToBlockDir(new File(pool, "finalized"), block.getBlockId());
              return new File(finished, block.getBlockName()).exists()
                  || (synced && new File(pool, "rbw/" + block.getBlockName()).exists());
            })
        .count();
  }

  private DistributedFileSystem connect() throws IOException {
    return (DistributedFileSystem)
        FileSystem.newInstance(URI.create("hdfs://" + address(active)), clientConf());
  }

  private Configuration clientConf() {
    Configuration conf = new Configuration();
    client.forEach(conf::set);
    return conf;
  }

  @Override
  public long pid(String server) {
    ChildProcess process = processes.get(server);
    return process == null ? 0 : process.pid();
  }

  @Override
  public void kill(String server) {
    ChildProcess process = processes.remove(server);
    if (process != null) {
      process.kill();
    }
  }

  @Override
  public void start(String server) throws IOException {
    startTogether(List.of(server));
    if (server.equals(active)) {
      nameNode(server, HAServiceProtocol::transitionToActive);
    }
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::kill);
    processes.clear();
  }
}
