package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.servers.MemoryS3;
import io.cairn.servers.MemoryS3.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each refusal of S3 is named by its cause, even if the refused request was a HEAD. */
@Tag("slow")
class S3TroublesTest {

  private static MemoryS3 s3;
  private static BlobStore store;

  @BeforeAll
  static void open() throws IOException {
    s3 = MemoryS3.start();
    Map<String, String> settings = new HashMap<>(s3.client());
    settings.put(
        S3CredentialSources.PROVIDERS, "org.apache.hadoop.fs.s3a.SimpleAWSCredentialsProvider");
    settings.put("fs.s3a.attempts.maximum", "0");
    settings.put("fs.s3a.retry.limit", "0");
    settings.put("fs.s3a.retry.throttle.limit", "0");
    store = BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), settings);
    write("d/f");
  }

  @AfterEach
  void endFaults() {
    s3.faults(request -> Fault.NONE);
  }

  @AfterAll
  static void close() throws IOException {
    store.close();
    s3.close();
  }

  @ParameterizedTest
  @CsvSource({
    "400, ExpiredToken, EXPIRED_CREDENTIALS",
    "403, InvalidAccessKeyId, UNKNOWN_CREDENTIALS",
    "403, SignatureDoesNotMatch, WRONG_SECRET",
    "403, RequestTimeTooSkewed, WRONG_CLOCK",
    "503, SlowDown, THROTTLED",
    "502, BadGateway, UNAVAILABLE"
  })
  void aRefusalOfAllRequestsIsNamedByEachOperation(int status, String code, StoreTrouble trouble) {
    s3.faults(request -> Fault.refusal(status, code));
    assertFalse(StoreTrouble.isDenial(assertNames(trouble, () -> store.exists("d/f"))));
    assertNames(trouble, () -> store.open("d/f"));
    assertNames(trouble, () -> store.list("d"));
    assertNames(trouble, () -> store.delete("d/f"));
    assertNames(trouble, () -> store.publish("d/f", "g"));
    IOException upload = assertNames(trouble, () -> write("g"));
    assertFalse(upload instanceof BlobRefusedException, "a sink waits instead of failing");
    assertTrue(
        trouble != StoreTrouble.THROTTLED
            || BlobStores.recentTrouble().equals(Optional.of(trouble)));
  }

  @Test
  void aDeniedDeletionIsNotCalledADeniedAccess() {
    s3.faults(
        request ->
            request.startsWith("DELETE") || request.contains("?delete")
                ? Fault.refusal(403, "AccessDenied")
                : Fault.NONE);
    IOException denied = assertNames(StoreTrouble.DELETION_DENIED, () -> store.delete("d/f"));
    assertTrue(StoreTrouble.isDenial(denied));
    assertNames(StoreTrouble.DELETION_DENIED, () -> store.deleteTree("d"));
  }

  @Test
  void aDeniedUploadStaysARefusal() {
    s3.faults(r -> r.startsWith("PUT") ? Fault.refusal(403, "AccessDenied") : Fault.NONE);
    IOException denied = assertNames(StoreTrouble.ACCESS_DENIED, () -> write("g"));
    assertEquals(BlobRefusedException.class, denied.getClass());
  }

  /** A sink begins a retry with such a request, and counts only refusals in a row. */
  @Test
  void aDeniedLookupOrListingIsARefusalToo() {
    s3.faults(request -> Fault.refusal(403, "AccessDenied"));

    assertThrows(BlobRefusedException.class, () -> store.exists("d/f"));
    assertThrows(BlobRefusedException.class, () -> store.list("d"));
  }

  @Test
  void anArchivedObjectIsNamedWhenItIsRead() throws IOException {
    s3.faults(
        r -> r.startsWith("GET x/d/f") ? Fault.refusal(403, "InvalidObjectState") : Fault.NONE);
    try (BlobInput file = store.open("d/f");
        InputStream all = file.stream(0)) {
      assertNames(StoreTrouble.ARCHIVED, () -> file.readFully(0, new byte[1], 0, 1));
      assertTrue(StoreTrouble.isDenial(assertNames(StoreTrouble.ARCHIVED, all::readAllBytes)));
    }
  }

  @Test
  void aStoreThatClosesEveryConnectionIsUnavailable() {
    s3.faults(request -> Fault.ANSWER_LOST);
    assertNames(StoreTrouble.UNAVAILABLE, () -> store.open("d/f"));
    assertNames(StoreTrouble.UNAVAILABLE, () -> store.list("d"));
  }

  @Test
  void theMessageOfAnotherClientOfS3IsUnderstood() {
    assertEquals(
        Optional.of(StoreTrouble.UNKNOWN_CREDENTIALS),
        StoreTrouble.behindS3Message(
            "No (Service: Amazon S3; Status Code: 403; Error Code: InvalidAccessKeyId)"));
    assertEquals(
        Optional.of(StoreTrouble.THROTTLED),
        StoreTrouble.behindS3Message("Slow down (Service: S3, Status Code: 503, Request ID: 1)"));
    assertEquals(
        Optional.empty(),
        StoreTrouble.behindS3Message("No such key (Service: S3, Status Code: 404, Request ID: 1)"));
    assertEquals(
        Optional.empty(),
        StoreTrouble.behindS3Message("No (Service: Kinesis, Status Code: 403, Request ID: 1)"));
  }

  @Test
  void anUnknownRefusalGetsNoCause() {
    s3.faults(request -> Fault.refusal(400, "InvalidArgument"));
    IOException failure = assertThrows(IOException.class, () -> store.exists("d/f"));
    assertEquals(Optional.empty(), StoreTrouble.namedIn(failure.getMessage()));
  }

  private static IOException assertNames(StoreTrouble trouble, Executable operation) {
    IOException failure = assertThrows(IOException.class, operation);
    assertTrue(failure.getMessage().startsWith(trouble.cause() + ": "), failure.toString());
    assertEquals(Optional.of(trouble), StoreTrouble.namedIn(failure.toString()));
    assertEquals(Optional.of(trouble), StoreTrouble.of(failure));
    return failure;
  }

  private static void write(String path) throws IOException {
    try (BlobOutput out = store.create(path)) {
      out.write(new byte[10]);
    }
  }
}
