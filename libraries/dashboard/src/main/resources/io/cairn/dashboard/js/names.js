// Names operators and tasks for people. The operators of a Flink job have the names of their chains in Flink.
const MAX_CHARS = 32;
const ARROW = ' -> ';

/** Returns an operator's whole name, for a heading. */
export const titleOf = ({ id, description }) => description?.split('\n')[0] || id;

/** Shortens a name as OperatorNames.java does for the coordinators' sentences. */
const shortened = (operator) => {
  const title = titleOf(operator).trim();
  let [name] = title.split('(');
  if ([...name].length > MAX_CHARS) {
    name = [...name].slice(0, MAX_CHARS).join('');
    if (name.includes(ARROW)) name = name.slice(0, name.lastIndexOf(ARROW) + ARROW.length);
  }
  if (name === '' || (name === title && !name.includes(' '))) return name;
  return `"${name}${name === title ? '' : '…'}"`;
};

/** The names of each list of operators, because a page asks for hundreds of names each second. */
const known = new WeakMap();

/** Returns an operator's name for a sentence. Operators that share a name keep their ids. */
export const nameOf = ({ operators }, id) => {
  if (!known.has(operators)) {
    const names = operators.map(shortened);
    known.set(operators, new Map(names.map((name, i) => [operators[i].id, names.indexOf(name) === names.lastIndexOf(name) ? name : ''])));
  }
  return known.get(operators).get(id) || id;
};

/** Returns the name of a task that the API gives as `operator/instance`. */
export const taskName = (job, task) => task.replace(/^[^/]+/, (id) => nameOf(job, id));
