// Shows a confirmation dialog before each change. The dialog includes the equivalent command line, and shows the
// coordinator's error if the change fails.
import { html, render } from '../vendor/lit-html.js';
import { command } from './api.js';
import { known } from './session.js';

let holder = null;

const close = () => {
  const dialog = holder?.querySelector('dialog');
  if (dialog) dialog.close();
  if (holder) render(html``, holder);
};

const valueOf = (input, field) => (field.type === 'number' ? Number(input.value) : input.type === 'checkbox' ? input.checked : input.value);

const fieldValues = (form, fields) => Object.fromEntries(fields.map((field) => [field.name, valueOf(form.elements[field.name], field)]));

const firstValues = (fields) => Object.fromEntries(fields.map((field) => [field.name, field.value ?? field.options?.[0] ?? '']));

const fieldView = (field) => html`
  <label class="field">
    <span>${field.label}</span>
    ${field.options
      ? html`<select name=${field.name}>${field.options.map((o) => html`<option ?selected=${o === field.value}>${o}</option>`)}</select>`
      : html`<input name=${field.name} type=${field.type ?? 'text'} .value=${String(field.value ?? '')} ?required=${field.required}>`}
  </label>`;

/** Quotes a word for a shell if it needs quoting. */
const word = (text) => (/^[\w./:=@%+,-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

export const shellLine = (words) => ['cairn', ...words].map(word).join(' ');

/** Draws a command line with a button that copies it. */
export const lineView = (line) => html`
  <div class="line">
    <code>${line}</code>
    <button type="button" @click=${() => navigator.clipboard?.writeText(line)} title="Copy this command line">Copy</button>
  </div>`;

/** Shows the warnings in the answer to a command, if it has any, until the user closes them. */
export const warn = ({ warnings = [] }) => {
  if (warnings.length === 0) return;
  const own = document.createElement('div');
  document.body.append(own);
  render(
    html`<dialog aria-labelledby="warn-title" @close=${() => own.remove()}>
      <form method="dialog">
        <h2 id="warn-title">Accepted, with a warning</h2>
        ${warnings.map((warning) => html`<p role="alert" class="refusal">${warning}</p>`)}
        <div class="actions"><button class="primary">Close</button></div>
      </form>
    </dialog>`,
    own,
  );
  own.querySelector('dialog').showModal();
};

/**
 * Shows a dialog, and sends its command if the user confirms.
 *
 * @param question an object {title, text, button, danger, fields, method, path, body, line, done}. `path`, `body` and `line`
 *   are functions of the fields' values, and `line` returns the words after `cairn`. `done` receives the response.
 */
export const ask = (question) => {
  if (!holder) {
    holder = document.createElement('div');
    document.body.append(holder);
  }
  const fields = (question.fields ?? []).filter((field) => field !== null);
  let values = firstValues(fields);
  const draw = (failure, busy) => {
    render(
      html`<dialog aria-labelledby="ask-title" @close=${() => render(html``, holder)}>
        <form @submit=${submit} @input=${input} @change=${input}>
          <h2 id="ask-title">${question.title}</h2>
          <p>${question.text}</p>
          ${fields.map(fieldView)}
          ${question.line ? lineView(shellLine(question.line(values))) : ''}
          ${failure ? html`<p role="alert" class="refusal">${failure}</p>` : ''}
          <div class="actions">
            <button class=${question.danger ? 'danger' : 'primary'} ?disabled=${busy}>${question.button}</button>
            <button type="button" @click=${close}>Cancel</button>
          </div>
        </form>
      </dialog>`,
      holder,
    );
    const dialog = holder.querySelector('dialog');
    if (!dialog.open) dialog.showModal();
  };
  const input = (event) => {
    values = fieldValues(event.currentTarget, fields);
    draw('', false);
  };
  const submit = async (event) => {
    event.preventDefault();
    values = fieldValues(event.target, fields);
    draw('', true);
    try {
      const answer = await command(question.method ?? 'POST', question.path(values), question.body ? question.body(values) : {});
      close();
      if (question.done) question.done(answer);
      document.dispatchEvent(new Event('cairn-changed'));
    } catch (failure) {
      draw(failure.message, false);
    }
  };
  draw('', false);
};

/**
 * Provides the user's name for the history. That is the authenticated name, or else a name that the user enters and the
 * browser remembers.
 */
export const person = {
  field: () => (known().authenticated ? null : { name: 'who', label: 'Your name, for the history', value: localStorage.getItem('cairn-who') ?? '', required: true }),
  remember: (who) => {
    if (who !== undefined) localStorage.setItem('cairn-who', who);
    return who;
  },
};
