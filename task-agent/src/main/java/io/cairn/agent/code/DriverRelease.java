package io.cairn.agent.code;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Deregisters the JDBC drivers of a job from the JVM. {@link DriverManager} shows a driver only to
 * classes whose loader can load that driver. So each {@link JobClassLoader} loads its own copy of
 * this class. For that reason, this class may depend only on the JDK.
 */
public final class DriverRelease implements Runnable {
  /** {@link JobLibraries} calls this constructor by reflection. */
  public DriverRelease() {}

  @Override
  public void run() {
    List<Driver> own =
        DriverManager.drivers()
            .filter(driver -> driver.getClass().getClassLoader() == getClass().getClassLoader())
            .toList();
    List<String> kept = new ArrayList<>();
    for (Driver driver : own) {
      try {
        DriverManager.deregisterDriver(driver);
      } catch (SQLException | RuntimeException e) { // a driver's own code may throw here
        kept.add(driver.getClass().getName() + " (" + e.getClass().getName() + ")");
      }
    }
    if (!kept.isEmpty()) {
      throw new IllegalStateException("JDBC drivers that cannot be deregistered: " + kept);
    }
  }
}
