import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { explain } from '@perennial/messages/delivery/explain';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { storedIn } from '@perennial/messages/stored/read';
import type { Cell, Section } from '@perennial/report-layout/page/model';
import { emptyText, tableOr } from '@perennial/report-layout/page/sections';
import { signaturesSection, signedItemOf } from '@perennial/report-layout/page/signatures';
import { columnsOf, type Page, type PageFormatter } from './page.ts';

/** `approvals` lacks one that also concerns other customers. `undoneBy` is the change of a later rollback. */
export const changePage = (
  change: ChangeRecord,
  approvals: ApprovalRecord[],
  undoneBy: ChangeRecord | undefined,
  fmt: PageFormatter,
): Page => {
  const { no, title, kind, risk, state, author, executor, effectiveness } = change;
  const { rollback } = undoneBy ?? change;
  const { t, y, lang, time, list, nameOf } = fmt;
  // An upgrade writes its texts in English.
  const own = (text: string): string =>
    change.source?.type === 'upgrade' ? explain(deliveryMessages(lang), text) : text;
  const prose = (heading: string, ...texts: (string | undefined)[]): Section => {
    const lines = texts.flatMap((text) => (text ? storedIn(lang, text).split(/\n+/) : []));
    return {
      title: heading,
      blocks:
        lines.length === 0 ? [emptyText(y('notRecorded'))] : lines.map((text) => ({ kind: 'text', text })),
    };
  };
  const results = (heading: string, rows: Cell[][]): Section => ({
    title: heading,
    blocks: [tableOr(y('notRecorded'), { columns: columnsOf(y('item'), y('result')), rows })],
  });
  const checks = change.checks.map((check): Cell[] => [
    t(`checkKind.${check.kind}`),
    { text: t(check.result === 'pass' ? 'verdict.passed' : 'verdict.failed'), note: check.note },
  ]);
  const unchecked = checkKinds
    .filter((one) => state === 'closed' && !change.checks.some((check) => check.kind === one))
    .map((one): Cell[] => [t(`checkKind.${one}`), y('change.noResult')]);
  const signed = approvals.map((one) =>
    signedItemOf(one.no === rollback?.approval ? y('change.rollback') : title, one),
  );
  return {
    no,
    title,
    kind: y('change.kind'),
    status: { text: t(`changeState.${state}`) },
    facts: [
      [y('change.type'), `${t(`changeKind.${kind}`)} · ${t(`riskClass.${risk}`)}`],
      [y('site'), list(change.sites.map((id) => nameOf('site', id)))],
      [
        y('change.items'),
        list([...change.modules.map((id) => nameOf('module', id)), ...change.items]) || '–',
      ],
      [y('change.author'), { text: author.name, note: time(change.openedAt) }],
      [y('change.executor'), executor ? { text: executor.name, note: time(change.executedAt) } : '–'],
      [y('endedAt'), time(change.endedAt)],
    ],
    sections: [
      prose(y('change.reason'), change.reason),
      prose(y('change.impact'), change.impact),
      prose(y('change.rollbackPlan'), own(change.rollbackPlan)),
      results(
        y('change.trials'),
        change.evidence.map(({ what, result }) => [own(what), own(result)]),
      ),
      ...(signed.length > 0 ? [signaturesSection(signed, fmt)] : []),
      results(y('change.checks'), [...checks, ...unchecked]),
      prose(
        y('change.rollback'),
        undoneBy?.no,
        rollback && `${time(rollback.at)} · ${t(`rollbackResult.${rollback.result}`)}`,
        rollback?.reason,
      ),
      prose(
        y('change.effectiveness'),
        effectiveness?.result && t(`effectiveness.${effectiveness.result}`),
        effectiveness?.note,
      ),
    ],
  };
};
