package io.cairn.coordinator.replication.disk;

import io.cairn.encoding.format.NewerFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Reads and writes the file with a replica's term and vote. Without it, a restarted replica could
 * vote twice in one term. The file holds {@code CRNVOTE1}, the term (8 bytes), the candidate's
 * address in ASCII, and a CRC32C of all that (4 bytes).
 */
final class VoteFile {
  /** The content for a replica that has not seen any term. */
  static final Vote NONE = new Vote(0, "");

  private static final String MAGIC_TEXT = "CRNVOTE1";
  private static final byte[] MAGIC = MAGIC_TEXT.getBytes(StandardCharsets.US_ASCII);
  private static final int FIXED_BYTES = MAGIC.length + Long.BYTES + Integer.BYTES;

  /** The maximum length of an address: a host name of up to 255 characters, plus the port. */
  private static final int MAX_PEER_BYTES = 300;

  private VoteFile() {}

  /**
   * The content of the file.
   *
   * @param term the latest term that this replica has seen, or 0 if it has seen none
   * @param votedFor the candidate that got this replica's vote in that term, or empty if none did
   */
  record Vote(long term, String votedFor) {}

  /** Replaces the file atomically and durably. */
  static void write(Path file, Vote vote) throws IOException {
    byte[] peer = vote.votedFor().getBytes(StandardCharsets.US_ASCII);
    ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + peer.length);
    bytes.put(MAGIC).putLong(vote.term()).put(peer);
    bytes.putInt(AtomicFiles.crc(bytes.array(), 0, bytes.position()));
    AtomicFiles.replace(file, bytes.array());
  }

  /**
   * Reads and verifies the file.
   *
   * @throws DamageException if the file is corrupt
   * @throws io.cairn.encoding.format.NewerFormatException if a newer release has written it
   */
  static Vote read(Path file) throws DamageException, IOException {
    long size = Files.size(file);
    if (size < FIXED_BYTES || size > FIXED_BYTES + MAX_PEER_BYTES) {
      throw damaged(file, "has " + size + " bytes");
    }
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length - Integer.BYTES;
    ByteBuffer in = ByteBuffer.wrap(bytes);
    byte[] magic = new byte[MAGIC.length];
    in.get(magic);
    long term = in.getLong();
    byte[] peer = new byte[end - in.position()];
    in.get(peer);
    if (in.getInt() != AtomicFiles.crc(bytes, 0, end)) {
      throw damaged(file, "does not match its checksum");
    }
    if (!Arrays.equals(magic, MAGIC)) {
      NewerFormat.refuse("the file " + file + " (term and vote)", MAGIC_TEXT, magic);
      throw damaged(file, "has an unknown format");
    }
    String votedFor = new String(peer, StandardCharsets.US_ASCII);
    if (term < 0 || !Arrays.equals(peer, votedFor.getBytes(StandardCharsets.US_ASCII))) {
      throw damaged(file, "has an invalid term (" + term + ") or an invalid address as its vote");
    }
    return new Vote(term, votedFor);
  }

  private static DamageException damaged(Path file, String how) {
    return new DamageException("the file " + file + " (term and vote) is damaged: it " + how);
  }
}
