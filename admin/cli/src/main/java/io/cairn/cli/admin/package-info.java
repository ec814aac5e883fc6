/**
 * The client of the coordinators' admin HTTP API. The package also contains the commands that make
 * only a few calls to that API.
 *
 * <p>This package knows the API's paths and JSON, but not how a coordinator produces its responses.
 * Begin reading at {@link io.cairn.admin.AdminClient}.
 */
@NullMarked
package io.cairn.cli.admin;

import org.jspecify.annotations.NullMarked;
