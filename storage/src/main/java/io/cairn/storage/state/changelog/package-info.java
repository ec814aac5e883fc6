/**
 * Turns the database into the files of a snapshot, by a flush or by adding the recent writes to an
 * earlier one. Begin with {@link io.cairn.storage.state.changelog.Changelog}.
 */
@NullMarked
package io.cairn.storage.state.changelog;

import org.jspecify.annotations.NullMarked;
