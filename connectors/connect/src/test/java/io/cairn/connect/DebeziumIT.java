package io.cairn.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.servers.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connectors that others have written, in a cluster whose agents and database are killed. */
@Tag("slow")
class DebeziumIT {
  private static final Logger log = LoggerFactory.getLogger(DebeziumIT.class);
  private static final Duration BOUND = Duration.ofMinutes(3);

  /** What a build would put into the job's jar. */
  private static final Pattern LIBRARIES =
      Pattern.compile(
          "connect-|kafka-clients|debezium|sketches|protobuf|postgresql"
              + "|jackson-(core|databind|ann)");

  /** What the JDBC sink needs besides. */
  private static final Pattern HIBERNATE =
      Pattern.compile(
          "hibernate|jakarta|jboss|classmate|byte-buddy|jaxb|txw2|istack|antlr4|agroal");

  /** The artifacts that are of the source's version of Debezium. */
  private static final Pattern NEWER =
      Pattern.compile("debezium-(api|config|connect-plugins|connector-(common|postgres)|util)-");

  /** Rows of one transaction. */
  private static final int ROWS = 3;

  @TempDir Path directory;
  private PostgresServer database;
  private int written;

  @Test
  @Tag("full")
  void eachChangeOfATableIsReadOnceAndEachRecordIsWritten() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    ClusterPlan plan = ClusterPlan.small("connect", ClusterPlan.Store.FILE, false);
    try (PostgresServer server = PostgresServer.start(directory);
        LocalCluster cluster = LocalCluster.create(plan, log::info)) {
      database = server;
      sql("create table orders (id int primary key, article text)");
      sql("create table copies (id int primary key, article text)");
      cluster.start();
      submit(cluster, "copies", CopiesJob.class, Map.of("database", server.url()));
      submit(
          cluster,
          "changes",
          ChangesJob.class,
          Map.of("database", server.url(), "output", directory.toUri().toString()));
      until(
          cluster,
          () -> !sql("select 1 from pg_stat_replication where state = 'streaming'").isEmpty());
      for (int kill = 0; kill < 2; kill++) {
        writeUntilCommitted(cluster);
        cluster.agents().forEach(cluster::kill);
        cluster.agents().forEach(cluster::restart);
      }
      writeUntilCommitted(cluster);
      server.crash();
      writeUntilCommitted(cluster);

      List<Integer> all = IntStream.rangeClosed(1, written).boxed().toList();
      until(cluster, () -> lines().contains(written));
      assertEquals(all, lines());
      int before = sql("select id from copies").size();
      until(cluster, () -> sql("select id from copies").size() > before);
      List<Integer> copied = sql("select id from copies where article = 'Maß ' || id order by id");
      assertEquals(IntStream.rangeClosed(1, copied.size()).boxed().toList(), copied);
    }
  }

  /** The connector keeps such a failure for its next records, and says that these are written. */
  @Test
  void whatTheDatabaseHasNotTakenDoesNotCountAsWritten() throws Exception {
    assumeTrue(PostgresServer.possible(), "PostgreSQL is not installed");
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (PostgresServer server = PostgresServer.start(directory)) {
      database = server;
      sql("create table copies (id int primary key check (id <> 2))");
      List<URL> places = new ArrayList<>();
      for (Path place : withLibrariesOfJdbcSink(classPath())) {
        places.add(place.toUri().toURL());
      }
      ClassLoader before = Thread.currentThread().getContextClassLoader();
      try (URLClassLoader loader =
          new URLClassLoader(places.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        Thread.currentThread().setContextClassLoader(loader);
        Object copy =
            loader
                .loadClass(RefusedCopy.class.getName())
                .getConstructor(String.class)
                .newInstance(server.url());
        SourceRun.assertSays("SQLSTATE 23514", String.valueOf(((Callable<?>) copy).call()));
      } finally {
        Thread.currentThread().setContextClassLoader(before);
      }
      assertEquals(List.of(1, 3), sql("select id from copies order by id"));
    }
  }

  private static List<Path> classPath() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .toList();
  }

  /**
   * The JDBC sink is of an older Debezium than the source, and does not run with the newer shared
   * libraries. The build copies its own, which take their place here.
   */
  private static List<Path> withLibrariesOfJdbcSink(List<Path> places) throws IOException {
    try (Stream<Path> own = Files.list(Path.of("target/debezium-jdbc"))) {
      Stream<Path> others =
          places.stream()
              .filter(place -> !NEWER.matcher(place.getFileName().toString()).lookingAt());
      return Stream.concat(own, others).toList();
    }
  }

  /** Returns the jars that Debezium's JDBC sink needs, or those of its source for PostgreSQL. */
  static List<Path> libraries(boolean writes) throws IOException {
    List<Path> places = new ArrayList<>();
    for (Path place : classPath()) {
      String file = place.getFileName().toString();
      if (LIBRARIES.matcher(file).lookingAt() || (writes && HIBERNATE.matcher(file).lookingAt())) {
        places.add(place);
      }
    }
    return writes ? withLibrariesOfJdbcSink(places) : places;
  }

  private void submit(
      LocalCluster cluster, String name, Class<?> job, Map<String, String> arguments)
      throws Exception {

    List<Path> places =
        new ArrayList<>(List.of(Path.of("target/test-classes"), Path.of("target/classes")));
    places.addAll(libraries(job == CopiesJob.class));
    Path jar = JobJar.pack(directory.resolve(name + ".jar"), places);
    var unused =
        new JobSubmission(
                jar,
                job.getName(),
                name,
                arguments,
                new JobSubmission.Policy(1_000, 120_000, 3, 200))
            .submit(cluster.admin());
  }

  /** Writes on until new rows have come out twice; others are under way then. */
  private void writeUntilCommitted(LocalCluster cluster) throws Exception {
    for (int checkpoint = 0; checkpoint < 2; checkpoint++) {
      int before = written;
      until(
          cluster,
          () -> {
            sql(
                "insert into orders select n, 'Maß ' || n from generate_series(%d, %d) n"
                    .formatted(written + 1, written + ROWS));
            written += ROWS;
            return lines().stream().anyMatch(id -> id > before);
          });
    }
  }

  private List<Integer> lines() throws IOException {
    return ConnectorTest.committed(directory).stream().map(Integer::valueOf).sorted().toList();
  }

  /** The first column of its answer, if it has one. */
  private List<Integer> sql(String sql) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement()) {
      ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
      while (rows != null && rows.next()) {
        numbers.add(rows.getInt(1));
      }
    }
    return numbers;
  }

  private static void until(LocalCluster cluster, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + BOUND.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError(
            "not in time: "
                + cluster.admin().job("changes").info()
                + cluster.admin().job("copies").info());
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }
}
