/**
 * Keyed state, its snapshots, and the blob stores to which snapshots are uploaded.
 *
 * <p>This module implements the state interfaces of {@code job-api} and depends on no other part of
 * Cairn. Within the module, {@code state} depends on {@code snapshot}, which depends on {@code
 * blob}. Begin reading at {@link io.cairn.storage.blob.BlobStore}.
 */
@NullMarked
package io.cairn.storage;

import org.jspecify.annotations.NullMarked;
