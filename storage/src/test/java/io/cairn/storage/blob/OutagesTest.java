package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.hadoop.ipc.RemoteException;
import org.junit.jupiter.api.Test;

class OutagesTest {
  @Test
  void aNameNodeThatEndsDuringACallIsUnavailableAndNotAShortFile() throws Exception {
    try (ServerSocket nameNode = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        BlobStore store =
            BlobStores.open(
                URI.create("hdfs://localhost:" + nameNode.getLocalPort() + "/x"), Map.of())) {
      Thread hangsUp = new Thread(() -> hangUp(nameNode));
      hangsUp.setDaemon(true);
      hangsUp.start();
      IOException failure = assertThrows(IOException.class, () -> store.open("f"));
      assertEquals(
          Optional.of(StoreTrouble.UNAVAILABLE), StoreTrouble.namedIn(failure.getMessage()));
      assertEquals(Optional.of(StoreTrouble.UNAVAILABLE), StoreTrouble.of(failure));
      assertFalse(failure instanceof EOFException, "which a restore takes for a damaged file");
    }
  }

  private static void hangUp(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client.shutdownOutput();
        client.getInputStream().readAllBytes();
      } catch (IOException closed) {
        return;
      }
    }
  }

  @Test
  void safeModeIsAnOutage() {
    IOException safeMode =
        new RemoteException("org.apache.hadoop.hdfs.server.namenode.SafeModeException", "wait");
    assertEquals("the store is unavailable: wait", Outages.explained(safeMode).getMessage());
  }

  @Test
  void otherFailuresStayAsTheyAre() {
    IOException full = new IOException("f could only be written to 0 of the 1 nodes");
    for (IOException failure :
        List.of(
            new NoSuchFileException("f"),
            new EOFException("f"),
            new InterruptedIOException(),
            new BlobRefusedException("f", full))) {
      assertSame(failure, Outages.explained(failure));
    }
  }
}
