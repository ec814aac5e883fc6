// The login form, which is shown if the cluster requires authentication.
import { html } from '../vendor/lit-html.js';
import { whoAmI } from './api.js';
import { forget, keep } from './session.js';

/** Draws the form. It calls `onDone` if the cluster accepts the token, and otherwise `onFailure` with the error. */
export const form = (why, onDone, onFailure) => {
  const submit = async (event) => {
    event.preventDefault();
    const input = event.target.elements.token;
    keep(input.value.trim());
    input.value = '';
    try {
      await whoAmI();
      onDone();
    } catch (failure) {
      forget();
      onFailure(failure.message);
    }
  };
  return html`
    <section class="card login">
      <h1>Log in</h1>
      <p>This cluster asks who you are. A token is made by <code>cairn token create</code>; this page keeps it until the tab is closed.</p>
      <form @submit=${submit}>
        <label class="field"><span>Token</span><input name="token" type="password" autocomplete="off" required></label>
        ${why ? html`<p role="alert" class="badge bad">${why}</p>` : ''}
        <div class="actions"><button class="primary">Log in</button></div>
      </form>
    </section>`;
};
