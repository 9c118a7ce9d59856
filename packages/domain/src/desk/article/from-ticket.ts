/** Drafts an article from a solved ticket. Internal notes are left out. */

import { label } from '@perennial/messages/labels';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import { markdownText, withoutControls } from '../../text/rules.ts';
import { sourceOf } from '../ticket/context/rules.ts';
import { isAnswer } from '../ticket/message/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import { type ArticleContent, maxBodyLength } from './rules.ts';

type Image = { sha256: string; name: string };

/** Escaping can double a text's length, and the body must hold five sections and the images. */
const maxSection = maxBodyLength / 12;

const paragraphs = (text: string): string =>
  withoutControls(text.slice(0, maxSection))
    .split('\n')
    .map((line) => markdownText(line, maxSection))
    .join('\n');

export const articleFromTicket = (
  ticket: TicketRecord,
  events: readonly TicketEvent[],
  images: readonly Image[],
): ArticleContent => {
  const { title, description, module, workaround, fix, changeRecord } = ticket;
  const language = /\p{Script=Han}/u.test(title + description) ? 'zh-CN' : 'en';
  const change = changeRecord && 'what' in changeRecord ? changeRecord : undefined;
  const lastReply = events.findLast(({ kind }) => kind === 'update-posted')?.data.text;
  const answer = fix ? undefined : events.findLast(isAnswer)?.data.summary;
  const pictures = images.map(({ sha256, name }) => `![${markdownText(name, 60)}](attachment:${sha256})`);
  const written = (...texts: unknown[]): string[] =>
    [...new Set(texts)].flatMap((text) =>
      typeof text === 'string' && text.trim() !== '' ? [paragraphs(text)] : [],
    );
  const sections = [
    ['problem', [...written(description), ...pictures]],
    ['workaround', written(workaround?.what)],
    ['solution', written(fix?.summary, change?.what, answer ?? lastReply)],
    ['prevention', written(change?.prevention)],
  ] as const;
  const body = sections
    .filter(([name, parts]) => parts.length > 0 || name === 'solution')
    .flatMap(([name, parts]) => [`## ${label(language, 'articleSection', name)}`, ...parts])
    .join('\n\n');
  return {
    title,
    body,
    language,
    visibility: 'internal',
    modules: sourceOf(ticket, 'module') === 'unknown' ? [] : [module],
    roles: [],
  };
};
