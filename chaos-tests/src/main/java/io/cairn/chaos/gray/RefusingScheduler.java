package io.cairn.chaos.gray;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.ipc.DefaultRpcScheduler;
import org.apache.hadoop.ipc.Schedulable;

/**
 * Runs in the NameNode. While a certain file exists, the NameNode refuses half of its clients'
 * requests at random, as it does when it is overloaded. Each refusal adds a byte to that file.
 */
public final class RefusingScheduler extends DefaultRpcScheduler {
  /** The Hadoop property that names the file. */
  static final String FILE = "cairn.chaos.refusals";

  private final Path file;
  private final boolean servesClients;

  /** Hadoop calls this constructor for each port, whose number ends the prefix. */
  public RefusingScheduler(int levels, String prefix, Configuration settings) {
    super(levels, prefix, settings);
    file = Path.of(settings.get(FILE));
    servesClients = prefix.endsWith("." + URI.create(settings.get("fs.defaultFS")).getPort());
  }

  @Override
  public boolean shouldBackOff(Schedulable request) {
    if (!servesClients || !Files.exists(file) || ThreadLocalRandom.current().nextBoolean()) {
      return false;
    }
    try {
      Files.write(file, new byte[1], StandardOpenOption.APPEND);
      return true;
    } catch (IOException deletedMeanwhile) {
      return false;
    }
  }
}
