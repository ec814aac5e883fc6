package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.localcluster.JobHandle;
import io.cairn.servers.SecureHdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.reader.TextLineInputFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a job that writes files to a secured HDFS and reads them again, while its tickets expire.
 */
@Tag("full")
final class KerberosIT {
  private static final int TICKET_SECONDS = 8;

  /** The source emits 200 numbers a second, so these take three times as long as a ticket lives. */
  private static final int NUMBERS = 200 * 3 * TICKET_SECONDS;

  @TempDir Path directory;

  @Test
  void aJobWithAKeytabOutlivesItsTickets() throws Exception {
    Path output = directory.resolve("output");
    try (SecureHdfs hdfs =
            SecureHdfs.start(Files.createDirectory(directory.resolve("hdfs")), TICKET_SECONDS);
        FlinkCluster cluster =
            FlinkCluster.named("flink-kerberos")
                .agents(1, 1)
                .agentJvm("-Djava.security.krb5.conf=" + hdfs.krb5())
                .libraries("hadoop-client-api", "hadoop-client-runtime", "jcl-over")
                .start()) {
      JobHandle job =
          cluster.submit("secured", configured(copying(hdfs.uri() + "/", output), hdfs));
      FlinkCluster.await(
          () -> "the numbers have passed through HDFS",
          () -> {
            assertThat(job.info().restarts()).as(job.info().reason()).isZero();
            return Tally.committed(output).size() > NUMBERS;
          });
    }
    assertThat(Tally.committed(output)).doesNotHaveDuplicates();
  }

  private static FlinkProgram copying(String root, Path output) {
    return FlinkProgram.of(
        flink -> {
          flink.setParallelism(1).enableCheckpointing(1_000);
          Tally.numbers(flink, Long.MAX_VALUE)
              .map(new Printing())
              .sinkTo(Tally.sink(root + "numbers"));
          var files =
              FileSource.forRecordStreamFormat(
                      new TextLineInputFormat(), new org.apache.flink.core.fs.Path(root))
                  .monitorContinuously(Duration.ofSeconds(1));
          flink
              .fromSource(files.build(), WatermarkStrategy.noWatermarks(), "files")
              .sinkTo(Tally.sink("file://" + output));
          flink.execute();
        });
  }

  private static FlinkProgram configured(FlinkProgram program, SecureHdfs hdfs) throws IOException {
    var hadoop = new org.apache.hadoop.conf.Configuration(false);
    try (Stream<Path> files = Files.list(hdfs.confDir())) {
      files
          .filter(file -> file.toString().endsWith(".xml"))
          .forEach(file -> hadoop.addResource(new org.apache.hadoop.fs.Path(file.toUri())));
    }
    hadoop.set("hadoop.kerberos.min.seconds.before.relogin", "1");
    hadoop.set("ipc.client.connection.maxidletime", "100"); // Each new connection needs a ticket.
    FlinkProgram all = program;
    for (Map.Entry<String, String> setting : hadoop) {
      all = all.with("flink.hadoop." + setting.getKey(), setting.getValue());
    }
    return all.with("security.kerberos.login.keytab", hdfs.keytab().toString())
        .with("security.kerberos.login.principal", hdfs.principal())
        .with("security.kerberos.relogin.period", "500 ms");
  }

  /** A lambda would make the agent load this test's class, and with it the test's libraries. */
  private static final class Printing implements MapFunction<Long, String> {
    private static final long serialVersionUID = 1;

    @Override
    public String map(Long number) {
      return number.toString();
    }
  }
}
