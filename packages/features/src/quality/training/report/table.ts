/** The inspector's table: who was trained on which revision. */
import { dayAt } from '@perennial/domain/time/china';
import type { Locale } from '@perennial/messages/translate';
import { trainingMessages } from '../messages.ts';
import type { Standing } from '../rules/competence.ts';

const dayOr = (at: number | undefined): string | undefined => (at === undefined ? undefined : dayAt(at));

/** One line for each document that a record covers, so that the table can be filtered by document and revision. */
export const linesOf = (date: string, standings: Standing[], inEffect: (no: string) => number | undefined) =>
  standings.flatMap(
    ({ customer, person, name, kind, item, title, required, state, reason, dueOn, record }) => {
      const none = { no: kind === 'reading' ? item : undefined, revision: undefined, hash: undefined };
      return (record?.documents?.length ? record.documents : [none]).map(({ no, revision, hash }) => ({
        date,
        customer,
        person,
        name,
        roles: record?.roles?.join(', '),
        kind,
        title,
        required,
        state,
        reason,
        dueOn,
        course: kind === 'course' ? item : undefined,
        courseVersion: kind === 'course' ? record?.version : undefined,
        document: no,
        revisionInEffect: no === undefined ? undefined : inEffect(no),
        revision,
        hash,
        doneOn: dayOr(record?.date),
        expiresOn: kind === 'course' ? dayOr(record?.expiresAt) : undefined,
        method: record?.method,
        minutes: record?.minutes,
        session: record?.session,
        trainer: record?.trainer,
        score: record?.assessment?.score,
        passMark: record?.assessment?.passMark,
        recordedOn: dayOr(record?.recorded?.at),
        confirmedAt: dayOr(record?.confirmedAt),
        effect: record?.effect?.result,
        effectBy: record?.effect?.by,
        effectOn: dayOr(record?.effect?.at),
        record: record?.id,
      }));
    },
  );

type Line = ReturnType<typeof linesOf>[number];

const columns = [
  'date',
  'customer',
  'person',
  'name',
  'roles',
  'kind',
  'title',
  'course',
  'courseVersion',
  'document',
  'revisionInEffect',
  'revision',
  'required',
  'state',
  'reason',
  'dueOn',
  'doneOn',
  'expiresOn',
  'method',
  'minutes',
  'session',
  'trainer',
  'score',
  'passMark',
  'recordedOn',
  'confirmedAt',
  'effect',
  'effectBy',
  'effectOn',
  'hash',
  'record',
] as const satisfies (keyof Line)[];

/** The headings, then the lines, in the reader's language. */
export const tableOf = (lines: Line[], lang: Locale): (string | number)[][] => {
  const t = trainingMessages(lang);
  const rows = lines.map((line) => {
    const { kind, required, state, reason, method, effect } = line;
    const shown = {
      ...line,
      kind: t(`kind.${kind}`),
      required: t(required ? 'yes' : 'no'),
      state: t(`standing.${state}`),
      reason: reason && t(`reason.${reason}`),
      method: method && t(`method.${method}`),
      effect: effect && t(`effect.${effect}`),
    };
    return columns.map((name) => shown[name] ?? '');
  });
  return [columns.map((name) => t(name === 'revision' ? 'field.revisionTrained' : `field.${name}`)), ...rows];
};
