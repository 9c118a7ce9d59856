/** Collects what a new ticket needs, asking only for what neither the surface nor the text has said. */

import type { TicketFacts } from '../inbound/rules.ts';
import { sitesIn } from '../ticket/context/read-names.ts';
import { choicesOf, type DialogueContext, type Move, type Place, type Purpose } from './dialogue.ts';
import { type ChatState, type Choice, type Draft, severityNames } from './rules.ts';

/** A longer list does not fit into one WeCom message. The others can be typed. */
const maxOffered = 12;

const only = <T>(items: T[]): T | undefined => (items.length === 1 ? items[0] : undefined);

const fold = (text: string): string => text.normalize('NFKC').toLowerCase().trim();

/** The one place that a sentence names. */
const namedIn = <P extends Place>(text: string, places: P[]): P | undefined =>
  only(places.filter(({ names }) => names.some((name) => fold(text).includes(fold(name)))));

const sitesNamedIn = (text: string, sites: Place[]): { id: string }[] =>
  sitesIn(
    text,
    sites.map(({ id, label, names }) => ({ id, name: label, shortNames: names })),
  );

const retraction = /[说选点写填弄]错|不对|不是|应该是|改[成为]|\b(?:sorry|wrong|actually|meant?|not)\b/i;

/** The site that the user names in place of the one that they gave. */
export const correctedSite = (text: string, { site }: Draft, sites: Place[]): string | undefined => {
  const named = retraction.test(text) ? only(sitesNamedIn(text, sites)) : undefined;
  return site === undefined || named?.id === site ? undefined : named?.id;
};

const filler = /^(?:我们?)?[是在]?|(?:[这那][边里儿]|模块)?的?[。.!]?$/g;

/** An answer to the question may also be a part of the name. */
export const typedAs = <P extends Place>(text: string, places: P[]): P | undefined => {
  const exact = places.find(({ id, names }) => [id, ...names].some((name) => fold(name) === fold(text)));
  if (exact || /不是|不在|正常|没问题|\b(?:not|fine)\b/i.test(text)) return exact;
  const part = fold(text)
    .replace(/^(?:(?:it's|it is|we are|in|at|the) )+/, '')
    .replaceAll(filler, '');
  return (
    namedIn(text, places) ??
    (part.length < 2
      ? undefined
      : only(places.filter(({ names }) => names.some((name) => fold(name).includes(part)))))
  );
};

export const offer = (kind: string, places: Place[]): Choice[] =>
  places.slice(0, maxOffered).map(({ id, label }) => ({ id: `${kind}:${id}`, label }));

/** Adds the site and module that are known without asking. */
export const inferred = (draft: Draft, { sites, known }: DialogueContext): Draft => {
  const withId = <P extends Place>(places: P[], id: string | undefined) =>
    places.find((one) => one.id === id);
  const isElsewhere = sitesNamedIn(draft.text, sites).some(({ id }) => id !== known.site);
  const site = draft.site ?? (withId(sites, isElsewhere ? undefined : known.site) ?? only(sites))?.id;
  const modules = withId(sites, site)?.modules ?? [];
  const module = draft.module ?? (withId(modules, known.module) ?? only(modules))?.id;
  const guess = module === undefined ? namedIn(draft.text, modules) : undefined;
  return guess ? { ...draft, site, module: guess.id, isModuleGuessed: true } : { ...draft, site, module };
};

export const open = (
  state: ChatState,
  purpose: Purpose,
  given: Draft,
  facts: TicketFacts,
  context: DialogueContext,
): Move => {
  const draft = inferred(given, context);
  const { site, module } = draft;
  const place = { ...(site && { site }), ...(module && !draft.isModuleGuessed && { module }) };
  return { state, replies: [], action: { kind: 'open', purpose, draft, facts: { ...place, ...facts } } };
};

/** Asks the next open question. The last one is always the impact. */
export const askNext = ({ ticket }: ChatState, given: Draft, context: DialogueContext): Move => {
  const { t, sites } = context;
  const draft = given.text === '' ? given : inferred(given, context);
  const ask = (step: ChatState['step'], text: string, choices: Choice[]): Move => ({
    state: {
      step,
      draft,
      ticket,
      choices: [...choices, ...choicesOf(t, 'person'), { id: 'menu', label: t('choice.cancel') }],
    },
    replies: [{ text }],
  });
  const modules = sites.find(({ id }) => id === draft.site)?.modules ?? [];
  if (draft.text === '')
    return ask('describe', t(draft.files.length > 0 ? 'gotFiles' : 'askDescription'), []);
  if (draft.site === undefined && sites.length > 0) return ask('site', t('askSite'), offer('site', sites));
  if (draft.module === undefined && modules.length > 0)
    return ask('module', t('askModule'), [
      ...offer('module', modules),
      { id: 'module:', label: t('choice.unsure') },
    ]);
  const impacts = severityNames.map((name) => ({ id: `impact:${name}`, label: t(`impact.${name}`) }));
  return ask('impact', t('askImpact'), impacts);
};
