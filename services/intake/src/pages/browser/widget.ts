/** The chat inside an ERP's frame. It keeps its session in memory: no cookie and no storage. */
import { el } from './dom.ts';
import { messages } from './widget-messages.ts';
import { pictureTray } from './widget-pictures.ts';

type Line = {
  id: string;
  from: 'user' | 'assistant' | 'agent';
  name?: string;
  text: string;
  articles?: { no: string; title: string; excerpt?: string; passage?: string }[];
};
type Chat = { lines: Line[]; choices: { id: string; label: string }[]; withPerson: boolean; ticket?: string };
type Message = { text: string | undefined } | { choice: string };

const origins = document.querySelector<HTMLMetaElement>('meta[name=origins]')?.content.split(' ') ?? [];
const pollMs = { open: 4_000, closed: 30_000 };

let locale: keyof typeof messages = navigator.language.startsWith('zh') ? 'zh-CN' : 'en';
let session = '';
let user = '';
let chat: Chat | undefined;
let isOpen = false;
let hasUnread = false;
/** Grows with every message and every new token, so that a slower, older response is dropped. */
let version = 0;
let isSending = false;
/** A retry of the same message reuses its key. */
let unsent: { body: string; key: string } | undefined;
/** Polling must not clear the reason why a message was not sent. */
let hasSendFailed = false;

const launcher = el('button', { type: 'button', class: 'launcher' });
const title = el('h1');
const status = el('p');
const close = el('button', { type: 'button', class: 'close' }, '×');
const log = el('div', { role: 'log', tabindex: '0' });
const choices = el('div', { class: 'choices' });
const alert = el('p', { role: 'alert' });
const input = el('textarea', { rows: '2', maxlength: '2000' });
const submit = el('button', { type: 'submit', class: 'send' });
const tray = pictureTray(() => messages[locale]);
const form = el('form', {}, tray.button, input, submit);
const panel = el(
  'main',
  {},
  el('header', {}, el('div', {}, title, status), close),
  log,
  choices,
  alert,
  tray.element,
  form,
);
document.body.append(launcher, panel);

const tellPage = (message: object): void => {
  for (const origin of origins.filter((one) => one === (location.ancestorOrigins?.[0] ?? one)))
    window.parent.postMessage(message, origin);
};

const lineOf = ({ id, from, name, text, articles = [] }: Line): HTMLElement =>
  el(
    'div',
    { 'class': `line ${from}`, 'data-id': id },
    el('b', {}, name ?? messages[locale][from]),
    el('p', {}, text),
    ...articles.map(({ no, title: heading, passage, excerpt = passage }) =>
      el('article', {}, el('h2', {}, el('span', {}, no), ` ${heading}`), excerpt && el('p', {}, excerpt)),
    ),
  );

const draw = (): void => {
  const t = messages[locale];
  document.documentElement.lang = locale;
  document.title = title.textContent = t.title;
  status.textContent = chat?.withPerson
    ? [t.withPerson, chat.ticket].filter(Boolean).join(' · ')
    : t.automated;
  launcher.ariaLabel = hasUnread ? t.openUnread : t.open;
  launcher.classList.toggle('unread', hasUnread);
  [close.ariaLabel, log.ariaLabel, input.ariaLabel] = [t.close, t.log, t.message];
  [input.placeholder, submit.textContent] = [t.placeholder, t.send];
  tray.button.ariaLabel = tray.button.title = t.attach;
  [launcher.hidden, panel.hidden] = [isOpen, !isOpen];
  tellPage({ kind: 'state', isOpen, title: t.title });
};

const scrollDown = (): void => log.lastElementChild?.scrollIntoView({ block: 'start' });

/** Adds only the new lines, so that a screen reader reads only those. */
const show = (next: Chat): void => {
  const known = new Set(chat?.lines.map(({ id }) => id));
  const added = next.lines.filter(({ id }) => !known.has(id));
  hasUnread ||= chat !== undefined && !isOpen && added.some(({ from }) => from === 'agent');
  log.append(...added.map(lineOf));
  if (JSON.stringify(chat?.choices) !== JSON.stringify(next.choices))
    choices.replaceChildren(
      ...next.choices.map(({ id, label }) => {
        const button = el('button', { type: 'button' }, label);
        button.addEventListener('click', () => void send({ choice: id }));
        return button;
      }),
    );
  chat = next;
  draw();
  if (added.length > 0) scrollDown();
};

/** Returns undefined after showing why the request failed. */
const request = async <T>(
  path: string,
  init: RequestInit & { headers?: Record<string, string> } = {},
): Promise<T | undefined> => {
  const headers = { 'Authorization': `Bearer ${session}`, 'Accept-Language': locale, ...init.headers };
  try {
    const response = await fetch(path, { ...init, headers, credentials: 'omit' });
    const body = await response.json();
    if (response.ok) return body;
    if (response.status === 401) session = '';
    alert.textContent = body.detail;
  } catch {
    alert.textContent = messages[locale].offline;
  }
  return undefined;
};

const refresh = async (): Promise<void> => {
  if (session === '' || isSending) return;
  const asked = version;
  const next = await request<Chat>('chat');
  if (!next || asked !== version) return;
  if (!hasSendFailed) alert.textContent = '';
  show(next);
};

/** Uploads the pictures, then posts the message. Returns undefined if any of it fails, or the user has changed. */
const post = async (message: Message, pictures: File[], asked: number): Promise<Chat | undefined> => {
  const attachments: { sha256: string; name: string }[] = [];
  for (const picture of pictures) {
    const stored = await request<{ sha256: string }>('widget-pictures', { method: 'POST', body: picture });
    if (!stored) alert.prepend(`${picture.name} — `);
    if (!stored || asked !== version) return undefined;
    attachments.push({ sha256: stored.sha256, name: picture.name.slice(-200).toWellFormed() });
  }
  const body = JSON.stringify({ ...message, ...(attachments.length > 0 && { attachments }) });
  // `crypto.randomUUID` is missing in a frame of a plain-HTTP page.
  if (unsent?.body !== body) unsent = { body, key: crypto.getRandomValues(new Uint32Array(4)).join('-') };
  const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': unsent.key };
  return request<Chat>('messages', { method: 'POST', body, headers });
};

const send = async (message: Message): Promise<void> => {
  if (isSending) return;
  const pictures = 'choice' in message ? [] : tray.files();
  isSending = input.readOnly = true;
  const asked = ++version;
  const next = await post(message, pictures, asked);
  isSending = input.readOnly = false;
  if (asked !== version) return;
  hasSendFailed = !next;
  if (!next) return;
  unsent = undefined;
  alert.textContent = '';
  if ('text' in message) input.value = '';
  for (const picture of pictures) tray.remove(picture);
  show(next);
  input.focus();
};

const identify = async (token: string): Promise<void> => {
  const asked = ++version;
  // The token may be another user's.
  [session, chat, unsent, hasSendFailed] = ['', undefined, undefined, false];
  log.replaceChildren();
  choices.replaceChildren();
  const headers = { Authorization: `Bearer ${token}` };
  const begun = await request<{ session: string; user: string; locale: typeof locale }>('session', {
    method: 'POST',
    headers,
  });
  if (asked !== version) return;
  // Pictures survive a change of screen, but not of user.
  if (begun?.user !== user) for (const picture of tray.files()) tray.remove(picture);
  if (begun) ({ session, user, locale } = begun);
  draw();
  await refresh();
};

const toggle = (open: boolean): void => {
  isOpen = open;
  hasUnread &&= !open;
  draw();
  (open ? input : launcher).focus();
  // After the page has resized the frame.
  if (open) window.addEventListener('resize', scrollDown, { once: true });
};

launcher.addEventListener('click', () => toggle(true));
close.addEventListener('click', () => toggle(false));
panel.addEventListener('keydown', ({ key, isComposing }) => {
  if (key === 'Escape' && !isComposing) toggle(false);
});
input.addEventListener('keydown', (event) => {
  // Enter also confirms a word in a Chinese input method.
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing || event.keyCode === 229) return;
  event.preventDefault();
  form.requestSubmit();
});
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const text = input.value.trim() || undefined;
  if (text || tray.files().length > 0) void send({ text });
});
window.addEventListener('message', ({ source, origin, data }) => {
  if (source !== window.parent || !origins.includes(origin)) return;
  if (data?.kind === 'identify') void identify(String(data.token));
  if (data?.kind === 'toggle') toggle(data.isOpen === true);
});

// Only an agent can add a line while the user is idle, and only on a ticket or after a handover.
let polledAt = 0;
setInterval(() => {
  const awaitsReply = chat === undefined || chat.withPerson || chat.ticket !== undefined;
  if (!awaitsReply || document.hidden || (!isOpen && Date.now() - polledAt < pollMs.closed)) return;
  polledAt = Date.now();
  void refresh();
}, pollMs.open);
tellPage({ kind: 'ready' });
