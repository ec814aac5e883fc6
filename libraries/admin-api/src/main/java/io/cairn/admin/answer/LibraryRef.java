package io.cairn.admin.answer;

/**
 * A jar that follows a job's own jar on its class path.
 *
 * @param name the name of its file, for people
 */
public record LibraryRef(String sha256, String name) {}
