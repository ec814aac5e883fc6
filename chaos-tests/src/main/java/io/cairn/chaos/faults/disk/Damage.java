package io.cairn.chaos.faults.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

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

    /**
     * Returns the matching files that are not empty, sorted by path. The process may still be
     * running; files that it deletes during the search are skipped.
     */
    public List<Path> files(Path directory) throws IOException {
      var matcher = directory.getFileSystem().getPathMatcher("glob:" + glob);
      List<Path> found = new ArrayList<>();
      Files.walkFileTree(
          directory,
          new SimpleFileVisitor<Path>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              if (attributes.isRegularFile()
                  && attributes.size() > 0
                  && matcher.matches(directory.relativize(file))) {
                found.add(file);
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
              if (e instanceof NoSuchFileException && !file.equals(directory)) {
                return FileVisitResult.CONTINUE;
              }
              throw e;
            }
          });
      Collections.sort(found);
      return found;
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
