// Formats numbers, times, states and users' texts for display.

// Asian scripts and emoji need joiner characters. Between Latin letters a joiner would be invisible, so there it is shown by
// its code.
const LETTER = '(?![\\0-\\u05ff])[\\p{L}\\p{M}\\p{Extended_Pictographic}]';
const JOINED = `(?<=${LETTER})[\\u200c\\u200d](?=${LETTER})`;
const SIGNS = '[\\u0600-\\u0605\\u06dd\\u070f\\u08e2]';
const HIDDEN = new RegExp(`(?!${JOINED}|${SIGNS})[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}\\u034f\\u115f\\u1160\\u3164\\uffa0]|(?<=\\p{M}{5})\\p{M}`, 'gu');
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

const BREAKS = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

const code = (hidden) => {
  const number = hidden.codePointAt(0).toString(16);
  if (hidden in BREAKS) return BREAKS[hidden];
  if (number.length <= 2) return `\\x${number.padStart(2, '0')}`;
  return number.length <= 4 ? `\\u${number.padStart(4, '0')}` : `\\u{${number}}`;
};

/**
 * Returns a text from the API with its invisible characters replaced by their codes, as VisibleText.java does for terminals.
 * Hebrew and Arabic are isolated, so that they do not reorder the text around them.
 */
export const visible = (text) => {
  const shown = text.replace(HIDDEN, code);
  return RIGHT_TO_LEFT.test(shown) ? `\u2068${shown}\u2069` : shown;
};

export const bytes = (value) => {
  if (value === null || value === undefined) return '';
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let size = value;
  let unit = 0;
  while (size >= 1024 && unit < units.length - 1) {
    size /= 1024;
    unit += 1;
  }
  return `${unit === 0 || size >= 100 ? Math.round(size) : size.toFixed(1)} ${units[unit]}`;
};

const NUMBERS = new Intl.NumberFormat('en-US');

export const count = (value) => NUMBERS.format(Number(value ?? 0));

/** Formats a number briefly, such as 950, 12.4 k or 1.24 M. */
export const compact = (value) => {
  const units = ['', ' k', ' M', ' G', ' T'];
  let size = value;
  let unit = 0;
  while (size >= 999.5 && unit < units.length - 1) {
    size /= 1000;
    unit += 1;
  }
  const digits = unit === 0 ? (size < 10 && size % 1 !== 0 ? 1 : 0) : size < 10 ? 2 : size < 100 ? 1 : 0;
  return `${size.toFixed(digits)}${units[unit]}`;
};

export const duration = (millis) => {
  if (millis === null || millis === undefined) return '';
  if (millis < 1000) return `${Math.round(millis)} ms`;
  const seconds = millis / 1000;
  if (seconds < 60) return `${seconds.toFixed(seconds < 10 ? 2 : 1)} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${Math.floor(seconds % 60)} s`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return `${hours} h ${minutes % 60} min`;
  return `${Math.floor(hours / 24)} d ${hours % 24} h`;
};

export const ago = (wallMillis) => {
  const seconds = Math.floor((Date.now() - wallMillis) / 1000);
  if (seconds < 1) return 'now';
  return seconds < 60 ? `${seconds} s ago` : `${duration(seconds * 1000)} ago`;
};

/** Formats a local time as 14:05:09. This avoids Intl, because a browser takes long to load its calendar data. */
export const clock = (wallMillis) => {
  const time = new Date(wallMillis);
  return [time.getHours(), time.getMinutes(), time.getSeconds()].map((part) => String(part).padStart(2, '0')).join(':');
};

/** Formats a local date as 2026-03-09. */
export const day = (wallMillis) => {
  const time = new Date(wallMillis);
  return [time.getFullYear(), time.getMonth() + 1, time.getDate()].map((part) => String(part).padStart(2, '0')).join('-');
};

/** Formats a local time, with its date unless that is today. */
export const moment = (wallMillis) => (day(wallMillis) === day(Date.now()) ? clock(wallMillis) : `${day(wallMillis)} ${clock(wallMillis)}`);

export const dateTime = (wallMillis) => new Date(wallMillis).toISOString().replace('T', ' ').slice(0, 19) + ' UTC';

const TONES = {
  good: ['RUNNING', 'COMPLETED', 'REGISTERED', 'FINISHED', 'ACKED', 'ON', 'OK', 'leader'],
  warn: ['RESTARTING', 'DEPLOYING', 'STOPPING', 'SALVAGING', 'PAUSED', 'DRAINING', 'EXCLUDED', 'RETURNED', 'LAGS', 'EMPTY', 'NOT_COMPARED', 'DEAD_UPLOAD', 'DEAD_METADATA'],
  bad: ['FAILED', 'ABORTED', 'LOST', 'FENCED', 'HELD', 'UNREACHABLE', 'DIFFERS', 'FOREIGN'],
  off: ['SUBSUMED', 'DISCARDED', 'CANCELLED', 'STOPPED', 'OFF', 'PENDING', 'follower', 'not_voting'],
};

export const tone = (state) => Object.keys(TONES).find((name) => TONES[name].includes(state)) ?? '';

/** A watermark counts as ahead of the current time from this difference on. Synchronized clocks differ by less. */
export const AHEAD_MILLIS = 1000;
