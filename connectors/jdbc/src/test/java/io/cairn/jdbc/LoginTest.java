package io.cairn.jdbc;

import static io.cairn.jdbc.Tables.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LoginTest {
  /** Each line is a URL and what is shown of it. Nothing connects to these. */
  private static final String URLS =
      """
      jdbc:postgresql://h:5432/d?user=a@b&password=secret jdbc:postgresql://h:5432/d
      jdbc:postgresql://h,[::1]:1/d?password=a@secret jdbc:postgresql://h,[::1]:1/d
      jdbc:mariadb:sequential://h,i/d?password=secret jdbc:mariadb:sequential://h,i/d
      jdbc:mysql://u:secret@h/d jdbc:mysql://h/d
      jdbc:mysql://u:secret@secret/secret?secret@h/d?a=b jdbc:mysql://h/d
      jdbc:mysql://u:secret?secret=secret@h/d jdbc:mysql
      jdbc:mysql://u:a@secret;secret=secret@h/d jdbc:mysql
      jdbc:mysql://(host=h,password=secret)/d jdbc:mysql
      jdbc:mysql://address=(host=h)(password=secret)/d jdbc:mysql
      jdbc:oracle:thin:scott/secret@h:1521/d jdbc:oracle://h:1521/d
      jdbc:oracle:thin:scott/"a@secret"@//h/d jdbc:oracle://h/d
      jdbc:oracle:thin:scott/secret@(DESCRIPTION=(HOST=h)) jdbc:oracle
      jdbc:oracle:oci:scott/secret jdbc:oracle
      jdbc:sqlserver://h:1433;user=a@b;password={a;secret} jdbc:sqlserver://h:1433
      jdbc:db2://h:50000/d:password=secret; jdbc:db2://h:50000/d
      jdbc:teradata://h/PASSWORD=secret,USER=u jdbc:teradata://h
      jdbc:h2:mem:d;PASSWORD=secret jdbc:h2:mem:d
      jdbc:sqlite:/var/d.db?key=secret jdbc:sqlite:/var/d.db
      """;

  @Test
  void showsNoPasswordInAnyFormOfUrl() {
    for (String line : URLS.lines().toList()) {
      String url = line.split(" ", -1)[0];
      Login login = new Login(url);

      assertEquals(line.split(" ", -1)[1], login.toString());
      assertSays(login.describe());
      assertSays(login.hideIn("cannot read " + url));
    }
  }

  @Test
  void hidesThePiecesOfAPasswordThatADriverQuotes() {
    assertEquals("port ***", new Login("jdbc:mysql://u:pw/x@h/d").hideIn("port pw"));
    assertEquals("*** ***", new Login("jdbc:x://h?pwd=a%20b").hideIn("a b a%20b"));
    assertEquals("***", new Login("jdbc:x://h").with("sslpassword", "pw").hideIn("pw"));
  }

  @Test
  void anAtSignInASettingIsNoLoginBeforeTheHost() {
    assertFalse(new Address("jdbc:mariadb://h:3306?user=a@b").hasLoginBeforeHost());
    assertFalse(new Address("jdbc:postgresql:d?password=a@b").hasLoginBeforeHost());
    assertTrue(new Address("jdbc:postgresql://u:a/b?c@h/d").hasLoginBeforeHost());
  }

  @Test
  void namesTheServerForAlarms() {
    assertEquals(
        "PostgreSQL at h:5432/d", new Login("jdbc:postgresql://h:5432/d?user=u").describe());
  }

  @Test
  void anAddressThatCanNeverWorkFailsWithItsCure() {
    Login noDriver = new Login("jdbc:oracle:thin:scott/secret@127.0.0.1:1521/orders");
    Login misplaced = new Login("jdbc:postgresql://user:secret@127.0.0.1:5432/orders");
    Login missing = new Login("jdbc:h2:mem:absent;IFEXISTS=TRUE;PASSWORD=secret");

    assertSays(
        Tables.trace(assertThrows(IllegalStateException.class, noDriver::connect)), "job's jar");
    assertSays(
        Tables.trace(assertThrows(IllegalStateException.class, misplaced::connect)),
        "Database.login");
    assertSays(
        Tables.trace(assertThrows(IllegalStateException.class, missing::connect)), "not found");
    assertSays(
        Tables.trace(
            assertThrows(IllegalArgumentException.class, () -> Database.at("pg://u:secret@h"))));
  }

  @Test
  @Tag("full")
  @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aServerThatAcceptsAndNeverAnswersIsTriedAgain() throws Exception {
    try (ServerSocket mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      for (String scheme : List.of("postgresql", "mariadb")) {
        String url = "jdbc:%s://127.0.0.1:%d/d?user=u&sslmode=disable&password=secret";
        Login login = new Login(url.formatted(scheme, mute.getLocalPort()));

        assertSays(Tables.trace(assertThrows(IOException.class, login::connect)), "timed out");
      }
    }
  }

  @Test
  void tablesForUnknownDatabasesHaveOnlyTypesThatOracleKnows() {
    assertSays(MarkTable.advice(Dialect.of("Oracle")), "part numeric(19)");
    assertFalse(MarkTable.advice(Dialect.of("Microsoft SQL Server")).contains("timestamp"));
  }
}
