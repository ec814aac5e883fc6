/**
 * Tests that a job which was written for a release with users compiles and links with this build.
 *
 * <p>The package knows class files and the list in {@code releases.txt}. It must not need Git's
 * history, so the API of each release is committed as a small jar. Begin reading at {@link
 * io.cairn.releases.CompatibilityTest}; {@link io.cairn.releases.Artifact} says what belongs to the
 * API.
 */
@NullMarked
package io.cairn.releases;

import org.jspecify.annotations.NullMarked;
