import { writerHoldMessages } from '@perennial/messages/delivery/writer-hold';
import type { Locale } from '@perennial/messages/translate';
import type { WriterHold } from './rules.ts';

type Shown<Instant> = Omit<WriterHold, 'from' | 'to'> & { from: Instant; to?: Instant };

/** A hold in words, for the CLI, the console and the report. */
export const holdText = <Instant>(
  { from, to, writers, releasedBy, releasedAtSite, failure, isCut }: Shown<Instant>,
  locale: Locale,
  time: (at: Instant) => string,
): { period: string; details: string[] } => {
  const t = writerHoldMessages(locale);
  const groups = Map.groupBy(writers, ({ state, why }) => why ?? state);
  const lists = [...groups].map(([group, members]) => {
    const names = members.map(({ kind, name }) => (name === '*' ? t('all', { kind }) : t(kind, { name })));
    return t(group, { names: names.join(t('separator')) });
  });
  const period = writers.some(({ state }) => state === 'held' || state === 'gone') ? 'period' : 'nobody';
  return {
    period:
      to === undefined ? t('since', { from: time(from) }) : t(period, { from: time(from), to: time(to) }),
    details: [
      ...lists,
      isCut && t('cut'),
      releasedBy && t('releasedBy', { name: releasedBy }),
      releasedAtSite && t('releasedAtSite'),
      failure && t('failure', { detail: failure }),
    ].flatMap((line) => line || []),
  };
};
