package io.cairn.jdbc;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values of one record, as the sink stores them until they are written to the database.
 *
 * @param writing the id of the {@link Writing} that describes how this row is written
 */
record Row(int writing, List<@Nullable Object> values) {}
