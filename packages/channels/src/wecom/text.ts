import { withoutControls } from '@perennial/domain/text/rules';

const maxTextBytes = 2048;

/** Chat clients render `<a href>`, and a robot's `<@id>` mentions a member. Users' text must do neither. */
export const inert = (text: string): string => withoutControls(text).replace(/<(?=\/?a\b|@)/gi, '＜');

/** The body of a text message. What does not fit is cut from `text`; `tail`, such as the link to the rest, is kept. */
export const textMessage = (text: string, tail = '') => {
  const end = tail && `\n${tail}`;
  const whole = inert(text).trim();
  const room = maxTextBytes - Buffer.byteLength(end);
  const { read } = new TextEncoder().encodeInto(
    whole,
    new Uint8Array(Math.max(0, room - Buffer.byteLength('…'))),
  );
  const content = Buffer.byteLength(whole) <= room ? whole : `${whole.slice(0, read)}…`;
  return { msgtype: 'text', text: { content: content + end } };
};

/** Notifications end with a link, which has to survive when their text is cut. */
export const splitLink = (text: string): [text: string, link: string] => {
  const found = /\n(https?:\/\/[^\s<]{1,500})$/.exec(text.trimEnd());
  return found ? [text.slice(0, found.index), found[1] ?? ''] : [text, ''];
};
