package io.cairn.servers;

import io.cairn.process.ParentWatch;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Properties;
import org.apache.hadoop.minikdc.MiniKdc;

/**
 * The main class of the Kerberos KDC that {@link SecureHdfs} starts. The arguments are a directory,
 * the ticket lifetime in seconds, and the principals to create.
 */
final class KdcMain {
  private KdcMain() {}

  public static void main(String[] args) throws Exception {
    ParentWatch.startIfEnabled();
    Path directory = Path.of(args[0]);
    Properties conf = MiniKdc.createConf();
    conf.setProperty(MiniKdc.MAX_TICKET_LIFETIME, args[1]);
    conf.setProperty(MiniKdc.MIN_TICKET_LIFETIME, "1");
    MiniKdc kdc = new MiniKdc(conf, directory.toFile());
    kdc.start();
    String[] names = Arrays.copyOfRange(args, 2, args.length);
    kdc.createPrincipal(directory.resolve("all.keytab").toFile(), names);
    ServerProcess.ready(kdc.getRealm() + " " + kdc.getKrb5conf().getAbsolutePath());
  }
}
