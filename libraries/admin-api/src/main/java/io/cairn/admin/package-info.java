/**
 * The client of the coordinators' HTTP API. It sends each request to whichever coordinator answers,
 * and returns the records of {@link io.cairn.admin.answer}.
 *
 * <p>This module depends only on Jackson, and on no other module of Cairn. Begin with {@link
 * io.cairn.admin.AdminClient}.
 */
@NullMarked
package io.cairn.admin;

import org.jspecify.annotations.NullMarked;
