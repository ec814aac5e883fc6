// What the key look-up and the tap share: they ask for the users' data, and show it as text.
import { html } from '../vendor/lit-html.js';
import { person } from './dialogs.js';
import { visible } from './format.js';

export const redraw = () => document.dispatchEvent(new Event('cairn-draw'));

/** Draws a text of the users' data. Like every value in a template it becomes a text node, never markup. */
export const text = (value) => html`<span class="data mono">${visible(value)}</span>`;

/** Draws a JSON value on one line. */
export const json = (value) => text(JSON.stringify(value ?? null));

/** Draws the choice of an operator. */
export const operatorField = (operators, chosen) => html`
  <label class="field"><span>Operator</span>
    <select name="operator">${operators.map(({ id }) => html`<option ?selected=${id === chosen}>${id}</option>`)}</select></label>`;

/** Draws the field for the user's name, which the audit log needs if there is no authentication. */
export const nameField = () => {
  const field = person.field();
  return field ? html`<label class="field"><span>Your name, for the audit log</span><input name="who" required .value=${field.value}></label>` : '';
};

/** Returns the values of a submitted form, and remembers the user's name. */
export const submitted = (event) => {
  event.preventDefault();
  const values = Object.fromEntries(new FormData(event.target));
  person.remember(values.who);
  return values;
};

export const refusal = (failure) => (failure ? html`<p role="alert" class="refusal">${failure}</p>` : '');
