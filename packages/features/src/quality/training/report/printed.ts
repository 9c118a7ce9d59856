/** A revision of a controlled document, and a training certificate, as printed documents. */

import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import { dayAt } from '@perennial/domain/time/china';
import { formatInstant } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import type { Locale } from '@perennial/messages/translate';
import type { Block, Cell, PrintedDocument, Tone } from '@perennial/report-layout/page/model';
import { type SignedItem, signaturesSection } from '@perennial/report-layout/page/signatures';
import {
  type ControlledDocument,
  type DocumentRevision,
  type Signoff,
  stateOf,
} from '../../document/rules.ts';
import { type Translate, trainingMessages } from '../messages.ts';

const time = (at: number): string => formatInstant(at, defaultTimeZone);

const factsOf = (...facts: [string, Cell | undefined][]): [string, Cell][] =>
  facts.flatMap(([name, value]): [string, Cell][] => (value ? [[name, value]] : []));

const pagesOf = (t: Translate): string[] => [
  `${t('print.pageBefore')} `,
  ` ${t('print.pageBetween')} `,
  ` ${t('print.pageAfter')}`,
];

const table = (titles: string[], rows: Cell[][]): Block => ({
  kind: 'table',
  columns: titles.map((title) => ({ title })),
  rows,
});

export const revisionDocument = (
  { no, type, revisions }: ControlledDocument,
  revision: DocumentRevision,
  text: string | undefined,
  { lang, now }: { lang: Locale; now: number },
): PrintedDocument => {
  const t = trainingMessages(lang);
  const { number, content, submission, effectiveAt, retiredAt, keepUntil, withdrawal, destruction } =
    revision;
  const state = stateOf(revision);
  const tone: Tone = state === 'effective' ? 'good' : retiredAt === undefined ? 'open' : 'bad';
  const signed = (title: string, one: Signoff | undefined): SignedItem => ({
    title,
    no: one?.approval,
    signatures: one ? [{ by: one, at: one.at }] : [],
  });
  const approvals = [
    signed(t('field.reviewer'), submission?.review),
    signed(t('field.approver'), submission?.approval),
  ];
  const body: Block = destruction
    ? { kind: 'text', text: t('destroyed', { date: dayAt(destruction.at) }) }
    : content.file
      ? { kind: 'text', text: t('print.coverSheet', { name: content.file.name }) }
      : { kind: 'markdown', text: text ?? '' };
  return {
    lang,
    no,
    kind: t(`type.${type}`),
    headline: content.title,
    title: t(`type.${type}`),
    figures: [],
    pages: pagesOf(t),
    status: { text: `${t('revision', { number })} · ${t(`state.${state}`)}`, tone },
    ...(state !== 'effective' && {
      watermark: t(
        `mark.${tone === 'bad' ? (state === 'withdrawn' ? state : 'superseded') : 'notEffective'}`,
      ),
    }),
    facts: factsOf(
      [t('field.effectiveOn'), effectiveAt === undefined ? content.effectiveOn : dayAt(effectiveAt)],
      [t('field.retiredOn'), retiredAt === undefined ? undefined : dayAt(retiredAt)],
      [t('field.withdrawal'), withdrawal?.note],
      [t('field.keepUntil'), keepUntil],
      [t('print.printed'), { text: time(now), note: t('print.uncontrolled') }],
    ),
    sections: [
      { title: t('field.text'), blocks: [body] },
      signaturesSection(approvals, { lang, at: time }),
      {
        title: t('history'),
        appendix: true,
        blocks: [
          table(
            [t('field.revision'), t('field.state'), t('field.effectiveOn'), t('field.summary')],
            revisions
              .filter((one) => one === revision || one.effectiveAt !== undefined)
              .map((one) => [
                `${one.number}`,
                t(`state.${stateOf(one)}`),
                one.effectiveAt === undefined ? '–' : dayAt(one.effectiveAt),
                one.content.summary,
              ]),
          ),
        ],
      },
    ],
    proof: {
      title: t('print.proof'),
      lead: t('print.documentProof'),
      hash: content.sha256,
      facts: factsOf(
        ['SHA-256', { text: content.sha256, code: true }],
        [t('print.approval'), approvals.flatMap((one) => one.no ?? []).join(', ')],
      ),
    },
  };
};

export type Certificate = {
  record: TrainingRecord;
  name: string;
  title: string;
  vendor: string;
  trainer?: string | undefined;
  /** Absent while it counts. */
  lapsed?: 'expired' | 'revision' | 'ineffective' | undefined;
};

export const certificateDocument = (
  { record, name, title, vendor, trainer, lapsed }: Certificate,
  hash: string,
  lang: Locale,
): PrintedDocument => {
  const t = trainingMessages(lang);
  const {
    id,
    session,
    course,
    version,
    date,
    expiresAt,
    assessment,
    minutes,
    method,
    documents = [],
    effect,
  } = record;
  const taught = documents.map(({ no, revision, hash }): Cell[] => [
    no,
    `${revision}`,
    { text: hash, code: true },
  ]);
  return {
    lang,
    kind: t('certificate'),
    no: id,
    isUnnumbered: true,
    title: `${name} · ${title}`,
    pages: pagesOf(t),
    status: lapsed ? { text: t(`reason.${lapsed}`), tone: 'bad' } : { text: t('print.valid'), tone: 'good' },
    ...(lapsed && { watermark: t('mark.lapsed') }),
    facts: factsOf(
      [t('print.issuer'), vendor],
      [t('field.course'), `${title} · ${t('version', { number: version })}`],
      [t('field.session'), session],
      [t('field.trainer'), trainer],
      [t('field.method'), method && t(`method.${method}`)],
      [t('field.minutes'), minutes?.toString()],
      [
        record.key ? t('confirmedByKey', { key: record.key.name }) : t('field.confirmedAt'),
        record.confirmedAt === undefined ? undefined : time(record.confirmedAt),
      ],
      [
        t('field.effect'),
        effect && `${t(`effect.${effect.result}`)} · ${t(`effect.${effect.method}`)} · ${dayAt(effect.at)}`,
      ],
    ),
    figures: [
      { label: t('field.doneOn'), value: dayAt(date) },
      ...(assessment ? [{ label: t('print.score', assessment), value: `${assessment.score}` }] : []),
      { label: t('field.expiresOn'), value: dayAt(expiresAt) },
    ],
    sections:
      taught.length === 0
        ? []
        : [
            {
              title: t('field.documents'),
              blocks: [table([t('field.no'), t('field.revision'), 'SHA-256'], taught)],
            },
          ],
    proof: {
      title: t('print.proof'),
      lead: t('print.certificateProof'),
      hash,
      facts: [
        [t('field.record'), id],
        [t('field.course'), course],
        ['SHA-256', { text: hash, code: true }],
      ],
    },
  };
};
