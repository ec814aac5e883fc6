package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.servers.MemoryS3;
import io.cairn.servers.MemoryS3.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What S3 did, and what its client hears of it, are two things. */
@Tag("slow")
class S3AnswersTest {

  /** The least that S3 allows. */
  private static final int PART_BYTES = 5 << 20;

  private static final int CONNECTIONS = 8;

  private MemoryS3 s3;
  private BlobStore store;

  @BeforeEach
  void open() throws IOException {
    s3 = MemoryS3.start();
    Map<String, String> settings = new HashMap<>(s3.client());
    settings.put("fs.s3a.multipart.size", Integer.toString(PART_BYTES));
    settings.put("fs.s3a.connection.maximum", Integer.toString(CONNECTIONS));
    settings.put("fs.s3a.connection.acquisition.timeout", "5s");
    store = BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), settings);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    s3.close();
  }

  /** The answer to the first request that begins so is lost; the client asks again by itself. */
  private AtomicInteger loseAnswer(String start) {
    AtomicInteger lost = new AtomicInteger();
    s3.faults(
        request ->
            request.startsWith(start) && lost.getAndIncrement() == 0
                ? Fault.ANSWER_LOST
                : Fault.NONE);
    return lost;
  }

  @ParameterizedTest
  @CsvSource({
    "PUT x/pending/_condition-, 100",
    "PUT x/committed/f, 100",
    "POST x/committed/f?uploadId, 6000000",
    "DELETE x/pending/f, 100"
  })
  void whatIsPublishedIsThereWhicheverAnswerIsLost(String request, int length) throws IOException {
    byte[] content = write("pending/f", length);
    AtomicInteger lost = loseAnswer(request);
    store.publish("pending/f", "committed/f");
    assertTrue(lost.get() > 0, "the fault was reached");
    assertArrayEquals(content, read("committed/f"));
    assertFalse(store.exists("pending/f"));
  }

  @ParameterizedTest
  @CsvSource({"PUT x/f, 100", "POST x/f?uploadId, 6000000"})
  void whatIsWrittenCountsAsWrittenWhenTheAnswerIsLost(String request, int length)
      throws IOException {
    AtomicInteger lost = loseAnswer(request);
    byte[] content = write("f", length);
    assertEquals(2, lost.get(), "it was asked again");
    assertArrayEquals(content, read("f"));
  }

  @Test
  void anotherWritersObjectIsNotTakenForOurs() throws IOException {
    BlobOutput late = store.create("f");
    byte[] content = write("f", 100);
    late.write(new byte[100]);
    assertThrows(FileAlreadyExistsException.class, late::close);
    assertArrayEquals(content, read("f"));
  }

  @Test
  void anUploadThatTheStoreForgotIsAFailureToTryAgain() throws IOException {
    s3.faults(r -> r.startsWith("POST x/f?uploadId") ? Fault.refusal(404) : Fault.NONE);
    IOException failure = assertThrows(IOException.class, () -> write("f", 6_000_000));
    assertFalse(failure instanceof NoSuchFileException, "which would mean that the source is gone");
    s3.faults(r -> Fault.NONE);
    byte[] content = write("f", 6_000_000);
    AtomicInteger refused = new AtomicInteger();
    s3.faults(
        r ->
            r.startsWith("POST x/g?uploadId") && refused.getAndIncrement() == 0
                ? Fault.refusal(404)
                : Fault.NONE);
    store.publish("f", "g");
    assertArrayEquals(content, read("g"));
    assertEquals(List.of("x/g"), s3.keys());
  }

  @Test
  void aFileIsWrittenPublishedAndDeletedWithoutListingsOrMarkers() throws IOException {
    write("d/first", 1);
    store.publish("d/first", "e/first");
    List<String> requests = new CopyOnWriteArrayList<>();
    s3.faults(
        request -> {
          requests.add(request);
          return Fault.NONE;
        });
    write("d/f", 100);
    store.publish("d/f", "d/g");
    assertTrue(store.delete("d/g"));
    assertEquals(
        List.of(
            "HEAD x/d/f",
            "PUT x/d/f",
            "HEAD x/d/f",
            "HEAD x/d/g",
            "GET x/d/f",
            "PUT x/d/g",
            "DELETE x/d/f",
            "HEAD x/d/g",
            "DELETE x/d/g"),
        requests);
    assertFalse(store.delete("d/g"));
  }

  @Test
  void moreFilesAreReadThanThereAreConnections() throws IOException {
    byte[] content = write("f", 100_000);
    List<BlobInput> open = new ArrayList<>();
    for (int i = 0; i <= CONNECTIONS; i++) {
      BlobInput file = store.openSealed("f");
      open.add(file);
      byte[] part = new byte[10];
      file.readFully(i, part, 0, part.length);
      assertArrayEquals(Arrays.copyOfRange(content, i, i + part.length), part);
    }
    for (BlobInput file : open) {
      file.close();
    }
  }

  private byte[] write(String path, int length) throws IOException {
    byte[] content = new byte[length];
    new Random(length).nextBytes(content);
    BlobOutput out = store.create(path);
    out.write(content);
    out.close();
    return content;
  }

  private byte[] read(String path) throws IOException {
    try (BlobInput in = store.open(path);
        InputStream all = in.stream(0)) {
      return all.readAllBytes();
    }
  }
}
