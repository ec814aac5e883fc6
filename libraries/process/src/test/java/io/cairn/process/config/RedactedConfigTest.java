package io.cairn.process.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedactedConfigTest {
  @Test
  void commentsVariablesUrisAndPropertiesGiveNoSecretAway(@TempDir Path directory)
      throws Exception {
    String yaml =
        """
        id: ${PATH} # The old password was hunter2.
        members: [{id: c1}]
        blobStore: s3a://ada:hun/ter2@bucket/cairn?sig=hunter2
        hadoop:
          dfs.client.socket-timeout: 4000
          fs.s3a.path.style.access: true
          fs.s3a.bucket.max.secret.key: 1234
          fs.other.pin: 1234
          fs.other.header: "hunter2: true"
        """;
    assertEquals(
        List.of(
            "id: ${PATH}",
            "members[0].id: c1",
            "blobStore: s3a://***@bucket/cairn?***",
            "hadoop.dfs.client.socket-timeout: 4000",
            "hadoop.fs.s3a.path.style.access: true",
            "hadoop.fs.s3a.bucket.max.secret.key: ***",
            "hadoop.fs.other.pin: ***",
            "hadoop.fs.other.header: ***"),
        ConfigFile.withoutSecrets(Files.writeString(directory.resolve("c1.yaml"), yaml)));
  }
}
