package io.cairn.chaos.faults.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The kinds of damage to a file of a stopped process. The position of the damage is random. */
public enum Damage {
  /** Inverts one bit. */
  BIT_FLIP {
    @Override
    void inject(RandomAccessFile file, Random random) throws IOException {
      long at = (long) (random.nextDouble() * file.length());
      file.seek(at);
      int old = file.read();
      file.seek(at);
      file.write(old ^ (1 << random.nextInt(8)));
    }
  },

  /** Cuts off at least the last third of the file. */
  TRUNCATION {
    @Override
    void inject(RandomAccessFile file, Random random) throws IOException {
      file.setLength((long) (random.nextDouble() * file.length() * 2 / 3));
    }
  };

  /** Selects the files to damage, by a glob that is relative to the process's data directory. */
  public enum Target {
    /** The Raft log, which a coordinator replays when it starts. */
    RAFT_LOG("raft/log/*.{log,sst}"),
    /** The file in which a coordinator stores its Raft vote. */
    VOTE("raft/vote"),
    /** The newest snapshots of the replicated state. */
    SNAPSHOT("raft/snapshot/**"),
    /** An agent's local snapshots, from which it would restore without a download. */
    LOCAL_STATE("snapshots/**.{sst,list,journal}");

    private final String glob;

    Target(String glob) {
      this.glob = glob;
    }

    /** Returns the matching files that are not empty, sorted by path. */
    public List<Path> files(Path directory) throws IOException {
      try (Stream<Path> all = Files.walk(directory)) {
        var matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
        return all.filter(Files::isRegularFile)
            .filter(file -> file.toFile().length() > 0)
            .filter(file -> matcher.matches(directory.relativize(file)))
            .sorted()
            .toList();
      }
    }
  }

  abstract void inject(RandomAccessFile file, Random random) throws IOException;

  /** Damages this file. */
  public void inject(Path file, Random random) throws IOException {
    try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
      inject(open, random);
    }
  }
}
