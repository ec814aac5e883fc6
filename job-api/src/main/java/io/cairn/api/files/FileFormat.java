package io.cairn.api.files;

/**
 * A file format that both sources and sinks can use.
 *
 * @param <T> the record type
 */
public interface FileFormat<T> extends ReadFormat<T>, WriteFormat<T> {}
