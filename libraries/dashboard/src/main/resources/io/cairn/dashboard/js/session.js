// Holds the current user's token and role. The token is kept in sessionStorage, so the browser never sends it by itself, and
// it is deleted when the tab is closed.

/** The path below which a proxy serves this page, or an empty text. */
export const PREFIX = location.pathname.replace(/\/[^/]*$/, '');

/** Several clusters may share one origin, and none may get the token of another. */
const KEY = `cairn-token${PREFIX}`;
const ROLES = ['viewer', 'operator', 'admin'];
const EVERYBODY = { authenticated: false, name: '', role: 'admin' };

let person = EVERYBODY;

export const authorization = () => {
  const token = sessionStorage.getItem(KEY);
  return token ? { Authorization: `Bearer ${token}` } : {};
};

export const known = () => person;

export const isLoggedIn = () => sessionStorage.getItem(KEY) !== null;

/** Returns whether the user has this role or a higher one. This only hides actions; the coordinator enforces the permissions. */
export const may = (role) => ROLES.indexOf(person.role) >= ROLES.indexOf(role);

/** Returns the button if the user has the role, and nothing otherwise. */
export const offered = (role, button) => (may(role) ? button : '');

/** Stores the response of `GET whoami`. The response is null if the coordinator is too old to serve that path. */
export const identify = (answer) => {
  person = answer ?? EVERYBODY;
};

export const keep = (token) => sessionStorage.setItem(KEY, token);

export const forget = () => {
  sessionStorage.removeItem(KEY);
  person = EVERYBODY;
};
