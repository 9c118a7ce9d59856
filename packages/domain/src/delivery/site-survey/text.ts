/** A site's list in sentences. A database that was only discovered may be another customer's, so only staff get its name. */
import { type Message, msg } from '@perennial/messages/message';
import { shorten } from '../../text/rules.ts';
import { itemsIn, undecidedIn } from './list.ts';
import type { ListedItem, SiteList } from './model.ts';
import { type ItemKind, itemKinds } from './schema.ts';

export type Reader = 'staff' | 'customer';

const maxNames = 12;

const namesOf = (items: readonly ListedItem[]): string[] => {
  const all = [...new Set(items.map(({ name }) => shorten(name, 80)))];
  return all.length > maxNames ? [...all.slice(0, maxNames), `… (+${all.length - maxNames})`] : all;
};

const kindOf = (kind: ItemKind): Message => msg(`coverage.kind.${kind}`);

export const unknownLines = ({ unknown }: SiteList): Message[] =>
  [...Map.groupBy(unknown, ({ needs, error }) => needs ?? error ?? '')].map(([detail, spots]) => {
    const kinds = itemKinds.filter((kind) => spots.some((one) => one.kind === kind)).map(kindOf);
    return msg(spots[0]?.needs ? 'coverage.hidden' : 'coverage.unread', {
      kinds,
      detail: { message: detail },
    });
  });

export const missingLines = ({ missing }: SiteList): Message[] =>
  missing.length > 0 ? [msg('coverage.missing', { names: missing })] : [];

/** What is neither covered nor excluded, and what is unknown. */
export const gapLines = (list: SiteList, reader: Reader): Message[] => [
  ...missingLines(list),
  ...(['databases', 'files', 'links', 'accounts', 'jobs'] as const).flatMap((kind) => {
    const items = itemsIn(list, kind, 'uncovered');
    if (items.length === 0) return [];
    return kind === 'databases' && reader === 'customer'
      ? msg('coverage.otherDatabases', { count: items.length })
      : msg(`coverage.uncovered.${kind}`, { names: namesOf(items) });
  }),
  ...unknownLines(list),
];

/** The decisions without which a production site is not upgraded. */
export const decisionLines = (list: SiteList): Message[] => {
  const { databases, writers } = Object.groupBy(undecidedIn(list), ({ kind }) =>
    kind === 'databases' ? kind : 'writers',
  );
  return [
    ...(databases ? [msg('coverage.decideDatabases')] : []),
    ...(writers ? [msg('coverage.decideWriters', { names: namesOf(writers) })] : []),
  ];
};

/** For a signer who need not know which privilege is missing. */
export const briefGapLines = (list: SiteList): Message[] => {
  const kinds = itemKinds.filter((kind) => list.unknown.some((one) => one.kind === kind)).map(kindOf);
  return [
    ...gapLines({ ...list, unknown: [] }, 'customer'),
    ...(kinds.length > 0 ? [msg('coverage.partial', { kinds })] : []),
  ];
};

export const ownObjectLines = (list: SiteList): Message[] => {
  if (list.objects > 0 && !list.knowsOwnObjects) return [msg('coverage.noPeers')];
  const own = itemsIn(list, 'objects', 'covered').filter(({ isOwn }) => isOwn);
  return own.length > 0 ? [msg('coverage.ownObjects', { names: namesOf(own) })] : [];
};

export const coveredLines = (list: SiteList): Message[] =>
  (['databases', 'files', 'links'] as const).flatMap((kind) => {
    const names = namesOf(itemsIn(list, kind, 'covered'));
    return names.length > 0 ? msg('coverage.covered', { kind: kindOf(kind), names }) : [];
  });

/** For signers. A report says instead who really was held. */
export const protectionLines = (list: SiteList): Message[] => {
  const covered = (kind: ItemKind): string[] => namesOf(itemsIn(list, kind, 'covered'));
  const [databases, accounts, jobs] = [covered('databases'), covered('accounts'), covered('jobs')];
  return [
    ...(databases.length > 1 ? [msg('coverage.together', { names: databases })] : []),
    ...(accounts.length > 0 ? [msg('coverage.held.accounts', { names: accounts })] : []),
    ...(jobs.length > 0 ? [msg('coverage.held.jobs', { names: jobs })] : []),
    ...ownObjectLines(list),
  ];
};

export const excludedLines = (list: SiteList, reader: Reader): Message[] =>
  itemKinds.flatMap((kind) => {
    const items = itemsIn(list, kind, 'excluded');
    if (items.length === 0) return [];
    return kind === 'databases' && reader === 'customer'
      ? msg('coverage.excludedDatabases', { count: items.length })
      : msg('coverage.excluded', { kind: kindOf(kind), names: namesOf(items) });
  });

/** `isComplete`: nothing was left undecided or unknown. */
export type ReportedCoverage = { sentences: string[]; messages: Message[]; isComplete: boolean };

export const reportedCoverage = (list: SiteList, reader: Reader): ReportedCoverage => {
  const gaps = gapLines(list, reader);
  const all = [...coveredLines(list), ...ownObjectLines(list), ...excludedLines(list, reader), ...gaps];
  return { sentences: all.map(({ message }) => message), messages: all, isComplete: gaps.length === 0 };
};
