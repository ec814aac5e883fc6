package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.servers.SecureHdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In processes of their own, as a login is for the whole process. */
@Tag("slow")
class KerberosHdfsIT {
  private static final int TICKET_SECONDS = 8;
  private static final int RUN_SECONDS = 20;

  /** Over the time at which the first ticket is to be renewed. */
  private static final Duration HANGS_FROM = Duration.ofSeconds(5);

  private static final Duration HANGS_FOR = Duration.ofSeconds(5);
  private static final Duration BOUND = Duration.ofMinutes(2);

  @TempDir Path directory;

  @Test
  void aLoginOutlivesItsTicketsAndAKdcThatHangs() throws Exception {
    try (SecureHdfs hdfs = SecureHdfs.start(directory, TICKET_SECONDS)) {
      try (ChildProcess writer = start(hdfs)) {
        assertFalse(writer.awaitEnd(HANGS_FROM), writer::described);
        hdfs.hangKdc(true);
        boolean ended = writer.awaitEnd(HANGS_FOR);
        hdfs.hangKdc(false);
        assertFalse(ended, writer::described);
        writer.awaitSuccess(BOUND);
        writer.log().forEach(System.out::println);
      }
    }
  }

  private ChildProcess start(SecureHdfs hdfs) throws IOException {
    return Jvm.plain()
        .quick(128)
        .with("-Djava.security.krb5.conf=" + hdfs.krb5())
        .launch(WriterAcrossTickets.class, hdfs.uri() + "/tickets", Integer.toString(RUN_SECONDS))
        .with(Map.of("HADOOP_CONF_DIR", hdfs.confDir().toString()))
        .startUnread("writer", directory.resolve("output"));
  }
}
