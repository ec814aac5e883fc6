package io.cairn.coordinator.replication.disk;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import io.cairn.coordinator.replication.disk.VoteFile.Vote;
import io.cairn.process.logging.LogFields;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the replica's term and vote in a {@link VoteFile}, and syncs each change to disk before
 * jraft acts on it. The storage refuses to open if the file is missing, or if the stored term is
 * lower than the term of the last log entry. For a new replica, {@link ReplicaFiles#prepare}
 * creates the file.
 *
 * <p>jraft calls this class only while it holds the node's lock.
 */
public final class GuardedMetaStorage implements RaftMetaStorage {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedMetaStorage.class);

  private final ReplicaFiles files;
  private final RebuildMark rebuilding;
  private final LongSupplier lastLogTerm;
  private final OpenFailures refusals;
  private @Nullable NodeImpl node;
  private long term;
  private PeerId votedFor = PeerId.emptyPeer();

  /**
   * Creates the storage. If opening it fails later, the reason is added to {@code refusals}.
   *
   * @param rebuilding the marker file of a replica that started with an empty disk and has not
   *     caught up yet. The replica must not vote as long as this file exists.
   * @param lastLogTerm supplies the term of the last log entry. The log is opened before this
   *     storage.
   */
  public GuardedMetaStorage(
      ReplicaFiles files, RebuildMark rebuilding, LongSupplier lastLogTerm, OpenFailures refusals) {
    this.files = files;
    this.rebuilding = rebuilding;
    this.lastLogTerm = lastLogTerm;
    this.refusals = refusals;
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    node = options.getNode();
    try {
      load(VoteFile.read(files.vote()));
      return true;
    } catch (DamageException e) {
      refusals.add(Refusal.damage(e));
    } catch (IOException e) {
      refusals.add(Refusal.of(files.vote() + " cannot be read", e));
    }
    return false;
  }

  private void load(Vote vote) throws DamageException {
    PeerId peer = new PeerId();
    if (!vote.votedFor().isEmpty() && !peer.parse(vote.votedFor())) {
      throw new DamageException(
          files.vote() + " holds a vote for the invalid address '" + vote.votedFor() + "'");
    }
    if (vote.term() < lastLogTerm.getAsLong()) {
      throw new DamageException(
          "the file "
              + files.vote()
              + " (term and vote) is an old copy: its term is "
              + vote.term()
              + ", the log's is "
              + lastLogTerm.getAsLong());
    }
    term = vote.term();
    votedFor = peer;
  }

  @Override
  public boolean setTerm(long newTerm) {
    return setTermAndVotedFor(newTerm, votedFor);
  }

  @Override
  public long getTerm() {
    return term;
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    return setTermAndVotedFor(term, peer);
  }

  @Override
  public PeerId getVotedFor() {
    return votedFor;
  }

  @Override
  public boolean setTermAndVotedFor(long newTerm, PeerId peer) {
    if (!peer.isEmpty() && rebuilding.isHere()) {
      // This replica may have lost entries that it had acknowledged, so its vote could elect a
      // leader that lacks those entries. jraft casts a vote only after storing it, so refusing to
      // store the vote keeps the replica from voting.
      LOG.atInfo()
          .addKeyValue(LogFields.TERM, newTerm)
          .log("no vote in term {} for {}: this replica has not caught up yet", newTerm, peer);
      return false;
    }
    term = newTerm;
    votedFor = peer.copy();
    try {
      // COMMIT POINT: the vote must be durable before it is sent, and must not change afterwards.
      VoteFile.write(files.vote(), new Vote(newTerm, peer.isEmpty() ? "" : peer.toString()));
      return true;
    } catch (IOException e) {
      if (node != null) {
        node.onError(
            new RaftException(
                ErrorType.ERROR_TYPE_META,
                RaftError.EIO,
                "%s cannot be written: %s",
                files.vote(),
                e.getMessage()));
      }
      return false;
    }
  }

  @Override
  public void shutdown() {
    node = null;
  }
}
