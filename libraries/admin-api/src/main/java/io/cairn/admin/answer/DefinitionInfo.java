package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.SortedMap;

/**
 * The code and the arguments of a job, with the field names of a submission.
 *
 * @param inputEnded whether the job has read all its input, so that no job can continue from it
 * @param pool the job's present pool; absent for the default pool
 */
public record DefinitionInfo(
    String jarSha256,
    String entryClass,
    SortedMap<String, String> arguments,
    List<LibraryRef> libraries,
    boolean inputEnded,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int keyGroups,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String pool) {}
