package io.cairn.storage.blob;

/**
 * Validates the paths in a blob store. A path consists of segments of {@code [A-Za-z0-9._=@+,-]}
 * that are separated by single slashes. No segment may be {@code .} or {@code ..}, and the path has
 * at most {@value #MAX_LENGTH} characters.
 *
 * <p>Only these characters are allowed because Hadoop gives several others a special meaning. A
 * colon begins a URI, and braces and asterisks form patterns.
 */
public final class BlobPath {

  /** The maximum length of a path in characters. HDFS allows 8,000 including the store's root. */
  public static final int MAX_LENGTH = 1024;

  private BlobPath() {}

  /**
   * Returns the path if it is valid.
   *
   * @throws IllegalArgumentException if it is not
   */
  public static String check(String path) {
    if (path.length() > MAX_LENGTH || !isAllowed(path) || hasDots(path)) {
      throw new IllegalArgumentException(
          "not a path below the root of a blob store: \""
              + path.substring(0, Math.min(path.length(), 100))
              + "\"; use [A-Za-z0-9._=@+,-] separated by single slashes, without . and ..");
    }
    return path;
  }

  /**
   * Validates the path of an input file whose name was chosen by another program, and returns the
   * path. Such a path may contain any characters except control characters, as long as it stays
   * below the store's root.
   *
   * @throws IllegalArgumentException if the path is not valid
   */
  public static String checkForeign(String path) {
    if (path.isEmpty()
        || path.length() > MAX_LENGTH
        || path.startsWith("/")
        || path.endsWith("/")
        || path.contains("//")
        || path.chars().anyMatch(Character::isISOControl)
        || hasDots(path)) {
      throw new IllegalArgumentException(
          "not the name of a file: \"" + path.substring(0, Math.min(path.length(), 100)) + "\"");
    }
    return path;
  }

  /** Validates a path as {@link #check} does, but also accepts the empty string for the root. */
  public static String checkDirectory(String path) {
    return path.isEmpty() ? path : check(path);
  }

  /** Joins a directory and a path below it. The directory may be the empty string for the root. */
  public static String join(String directory, String path) {
    return checkDirectory(directory).isEmpty() ? check(path) : check(directory + "/" + path);
  }

  /** A pattern would be too slow, because each checkpoint checks the paths of all its files. */
  private static boolean isAllowed(String path) {
    char last = '/';
    for (int i = 0; i < path.length(); i++) {
      char c = path.charAt(i);
      boolean plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
      if (c == '/' ? last == '/' : !plain && "-._=@+,".indexOf(c) < 0) {
        return false;
      }
      last = c;
    }
    return last != '/';
  }

  private static boolean hasDots(String path) {
    String bounded = "/" + path + "/";
    return bounded.contains("/./") || bounded.contains("/../");
  }
}
