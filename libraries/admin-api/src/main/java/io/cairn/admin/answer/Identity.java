package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The answer of {@code GET /whoami}.
 *
 * @param authenticated false if the cluster asks for no credentials
 * @param role viewer, operator or admin
 * @param pools the pools to which the role is limited; empty if it has no limit
 */
public record Identity(
    boolean authenticated,
    String name,
    String role,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> pools) {}
