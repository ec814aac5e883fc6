package io.cairn.admin.answer;

/**
 * The answer of {@code GET /whoami}.
 *
 * @param authenticated false if the cluster asks for no credentials
 * @param role viewer, operator or admin
 */
public record Identity(boolean authenticated, String name, String role) {}
