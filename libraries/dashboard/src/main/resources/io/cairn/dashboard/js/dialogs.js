// Shows a confirmation dialog before each change. The dialog includes the equivalent command line, and shows the
// outcome of the change.
import { html, render } from '../vendor/lit-html.js';
import { command, isUncertain, outcomeOf, requestId } from './api.js';
import { known } from './session.js';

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

/** Tells of a failure whose dialog has been closed. It takes no focus from what the user does by now. */
const notice = (text) => {
  const own = document.createElement('div');
  document.body.prepend(own);
  render(html`<div class="banner" role="alert">${text} <button @click=${() => own.remove()}>Dismiss</button></div>`, own);
};

/**
 * Shows a dialog, sends its command if the user confirms, and stays open until the command has succeeded.
 *
 * @param question an object {title, text, button, danger, fields, method, path, body, line, done}. `path`, `body` and `line`
 *   are functions of the fields' values, and `line` returns the words after `cairn`. `done` receives the response.
 */
export const ask = (question) => {
  const holder = document.createElement('div');
  document.body.append(holder);
  const fields = (question.fields ?? []).filter((field) => field !== null);
  let values = firstValues(fields);
  let id = requestId();
  let shown = {};
  const close = () => {
    holder.querySelector('dialog').close();
    holder.remove();
  };
  const draw = (news) => {
    shown = news;
    if (!holder.isConnected) return;
    render(
      html`<dialog aria-labelledby="ask-title" @close=${() => holder.remove()}>
        <form @submit=${submit} @input=${input} @change=${input}>
          <h2 id="ask-title">${question.title}</h2>
          <p>${question.text}</p>
          ${fields.map(fieldView)}
          ${question.line ? lineView(shellLine(question.line(values))) : ''}
          ${shown.accepted ? html`<p role="status">It is in progress, and goes on if you close this dialog.</p>` : ''}
          ${shown.failure ? html`<p role="alert" class="refusal">${shown.failure}</p>` : ''}
          <div class="actions">
            <button class=${question.danger ? 'danger' : 'primary'} ?disabled=${shown.busy}>${question.button}</button>
            <button type="button" @click=${close}>${shown.busy ? 'Close' : 'Cancel'}</button>
          </div>
        </form>
      </dialog>`,
      holder,
    );
  };
  const input = (event) => {
    const typed = fieldValues(event.currentTarget, fields);
    if (shown.busy || JSON.stringify(typed) === JSON.stringify(values)) return;
    values = typed;
    id = requestId();
    draw({});
  };
  const changed = () => document.dispatchEvent(new Event('cairn-changed'));
  const execute = async () => {
    const answer = await command(question.method ?? 'POST', question.path(values), { requestId: id, ...question.body?.(values) });
    if (holder.isConnected) question.done?.(answer);
    changed();
    if (!answer.operationId) return '';
    const outcome = await outcomeOf(answer.operationId, ({ reason }) => draw({ busy: true, accepted: true, failure: reason && `Last setback: ${reason}` }));
    changed();
    return outcome.status === 'SUCCEEDED' ? '' : `It has failed: ${outcome.reason}`;
  };
  const submit = async (event) => {
    event.preventDefault();
    if (shown.busy) return;
    values = fieldValues(event.target, fields);
    draw({ busy: true });
    let failure;
    let uncertain = false;
    try {
      failure = await execute();
    } catch (thrown) {
      failure = thrown.message;
      uncertain = isUncertain(thrown);
    }
    // The cluster answers a request id in the same way each time, so only a known outcome frees the next press to try anew.
    if (!uncertain) id = requestId();
    if (!failure) close();
    else if (holder.isConnected) draw({ failure });
    else notice(`${question.title}: ${failure}`);
  };
  draw({});
  holder.querySelector('dialog').showModal();
};

/**
 * Provides the user's name for the history. That is the authenticated name, or else a name that the user enters and the
 * browser remembers.
 */
export const person = {
  field: () => (known().authenticated ? null : { name: 'who', label: 'Your name, for the history', value: localStorage.getItem('cairn-who') ?? '', required: true }),
  optionalField: () => person.field() && { ...person.field(), required: false },
  /** Returns the part of a request that names the user, which is empty without a name. */
  signed: (who) => (who?.trim() ? { who: person.remember(who) } : {}),
  remember: (who) => {
    if (who !== undefined) localStorage.setItem('cairn-who', who);
    return who;
  },
};
