package io.cairn.coordinator.state.model;

import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A jar that follows a job's own jar on its class path. Jobs with the same library share one file
 * in the blob store. {@link LibraryUse} explains when that file may be deleted.
 *
 * @param sha256 the hash of the jar as 64 hexadecimal digits
 * @param generation the id of the cluster's newest job at the time when the jar was stored
 * @param name the name of the file that the user submitted, for display only; it may be empty
 */
public record Library(@Field(1) String sha256, @Field(2) long generation, @Field(3) String name) {
  /** The directory of the blob store that holds the libraries. */
  public static final String DIRECTORY = "libraries";

  /**
   * The maximum number of libraries of a job. A job's libraries are listed in each of its
   * checkpoints, and the longest list takes at most 54 KiB.
   */
  public static final int MAX_PER_JOB = 256;

  private static final int MAX_NAME_LENGTH = 128;
  private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

  /** Checks the hash and the generation, and shortens a long name. */
  public Library {
    if (!SHA256.matcher(sha256).matches()) {
      throw new IllegalArgumentException(
          "the sha256 of a library must be 64 hexadecimal digits, in lower case");
    }
    if (generation < 0) {
      throw new IllegalArgumentException("the generation of a library is " + generation);
    }
    name = Text.cut(name, MAX_NAME_LENGTH);
  }

  /**
   * Checks the libraries of one job.
   *
   * @throws IllegalArgumentException if there are too many, or if one is listed twice
   */
  public static void checkList(List<Library> libraries) {
    if (libraries.size() > MAX_PER_JOB) {
      throw new IllegalArgumentException(
          "a job may have at most " + MAX_PER_JOB + " libraries, but has " + libraries.size());
    }
    Set<String> seen = new HashSet<>();
    for (Library library : libraries) {
      if (!seen.add(library.sha256)) {
        throw new IllegalArgumentException("the library " + library.shown() + " is listed twice");
      }
    }
  }

  /** Returns the path of the jar, relative to the root of the blob store. */
  public String path() {
    return DIRECTORY + "/" + sha256 + "-" + generation + ".jar";
  }

  /** Returns the same jar as it is stored in another generation. */
  public Library inGeneration(long other) {
    return new Library(sha256, other, name);
  }

  /** Returns the text by which a user recognizes the library. */
  public String shown() {
    return name.isEmpty() ? sha256 : name;
  }
}
