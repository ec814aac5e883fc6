/**
 * The answers of the HTTP API. The coordinators write these records and the client reads them, so
 * the name of a component is the name of a field in the API and never changes.
 *
 * <p>A record can be read from the answer of any release. A field that it does not know is ignored.
 * A field that the answer lacks is null if it is marked {@code @Nullable}, and otherwise 0, false
 * or empty. States and kinds are strings, because a later release may add values. A later release
 * may also add components, so the constructors are not part of the compatible API. The exceptions
 * are {@code GraphInfo} and {@code LibraryRef}, which requests contain.
 *
 * <p>This package has only values. Begin with {@link io.cairn.admin.answer.JobInfo}.
 */
@NullMarked
package io.cairn.admin.answer;

import org.jspecify.annotations.NullMarked;
