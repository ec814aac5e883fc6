package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class BlobPathTest {
  private static final String SEGMENT = "(?!\\.\\.?(/|\\z))[A-Za-z0-9._=@+,-]+";
  private static final Pattern DOCUMENTED = Pattern.compile(SEGMENT + "(/" + SEGMENT + ")*");

  @Test
  void exactlyTheDocumentedPathsAreAccepted() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int left = random.nextInt(6); left > 0; left--) {
        text.append(
            random.nextInt(4) == 0 ? (char) random.nextInt(256) : "a./".charAt(random.nextInt(3)));
      }
      String path = text.toString();
      if (DOCUMENTED.matcher(path).matches()) {
        assertEquals(path, BlobPath.check(path));
      } else {
        assertThrows(IllegalArgumentException.class, () -> BlobPath.check(path), path);
      }
    }
  }
}
