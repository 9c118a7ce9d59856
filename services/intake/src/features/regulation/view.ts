import { isoIn } from '@perennial/domain/calendar/iso';
import type { DocumentUpdate, Regulation, RegulationTrace } from '@perennial/domain/regulation/rules';
import { dueAt } from '@perennial/domain/regulation/trace';

const iso = isoIn('Asia/Shanghai');

export const tag = 'Regulations';

const documentView = ({ done, ...document }: DocumentUpdate) => ({
  ...document,
  ...(done ? { done: { ...done, at: iso(done.at) } } : {}),
});

export const regulationView = (regulation: Regulation) => {
  const { tenant: _, warnedDays: __, openedAt, completedAt, documents, ...shown } = regulation;
  return {
    ...shown,
    documents: documents.map(documentView),
    dueAt: iso(dueAt(regulation)),
    openedAt: iso(openedAt),
    ...(completedAt === undefined ? {} : { completedAt: iso(completedAt) }),
  };
};

export const traceView = ({ clock, documents, reading, ...trace }: RegulationTrace) => ({
  ...trace,
  /** Beside `reading`, which names the course. */
  readers: reading,
  documents: documents.map(documentView),
  clock: { ...clock, dueAt: iso(clock.dueAt) },
});
