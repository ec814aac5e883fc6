/**
 * Tests what happens when a new version of a job changes the parameters of a built-in operator.
 * Begin with {@code ParameterChangeTest}, whose {@code SUBJECTS} list every operator.
 */
package io.cairn.testing.changes;
