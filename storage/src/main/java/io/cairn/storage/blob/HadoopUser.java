package io.cairn.storage.blob;

import java.io.IOException;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.hadoop.security.UserGroupInformation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives Hadoop a user where the operating system has no name for the process's user id, as in a pod
 * with its own {@code runAsUser}. Hadoop's own login fails there, even if {@code HADOOP_USER_NAME}
 * is set. Every file system needs a user, also that for S3. This class is thread-safe.
 */
public final class HadoopUser {
  private static final String VARIABLE = "HADOOP_USER_NAME";

  /** This is the user of Cairn's image, so a pod keeps its files when it gets another id. */
  private static final String DEFAULT_NAME = "cairn";

  /** This is Java's value of {@code user.name} for a user without a name. */
  private static final String NO_NAME = "?";

  private static final Logger LOG = LoggerFactory.getLogger(HadoopUser.class);

  private HadoopUser() {}

  /** Sets the user of a process that does not use Kerberos, if Hadoop cannot find one. */
  public static synchronized void ensure() throws IOException {
    try {
      UserGroupInformation unused = UserGroupInformation.getLoginUser();
    } catch (IOException e) {
      if (UserGroupInformation.isSecurityEnabled() || !(e.getCause() instanceof LoginException)) {
        throw e;
      }
      String name =
          Stream.of(
                  System.getenv(VARIABLE),
                  System.getProperty(VARIABLE),
                  System.getProperty("user.name"))
              .filter(one -> one != null && !one.isBlank() && !one.equals(NO_NAME))
              .findFirst()
              .orElse(DEFAULT_NAME);
      LOG.info("this user id has no name, so Hadoop's user is {}; {} sets it", name, VARIABLE);
      UserGroupInformation.setLoginUser(UserGroupInformation.createRemoteUser(name));
    }
  }
}
