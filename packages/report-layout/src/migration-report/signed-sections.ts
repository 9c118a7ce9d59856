/** Who has signed what, and which risks with it. */
import type {
  MigrationReport,
  ReportApproval,
  ReportSignature,
} from '@perennial/domain/migration/report/rules';
import { withPresetName } from '@perennial/messages/signers';
import type { Cell, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

const signerOf = ({ by, onBehalfOf, reason }: ReportSignature, fmt: Formatter): Cell => {
  const note = [onBehalfOf && `${fmt.t('onBehalfOf')} ${onBehalfOf.name}`, reason].filter(Boolean).join('; ');
  return note === '' ? by.name : { text: by.name, note };
};

/** What a gate asks for may be part of its name: `rows-3898ecd49131`. */
const gateOf = (gate: string): string => gate.replace(/^(rows|risk)-.*$/, '$1');

const linesOf = (
  { no, gate, state, record, signatures, preset }: ReportApproval,
  fmt: Formatter,
): Cell[][] => {
  const note = `${fmt.name('gate', gateOf(gate))} · ${fmt.name('approvalState', state)} · ${record.slice(0, 12)}`;
  const head: Cell = { text: no, note: withPresetName(note, fmt.lang, preset) };
  if (signatures.length === 0) return [[head, fmt.t('unsigned'), '–', '–', '–']];
  return signatures.map((signature, i) => [
    i === 0 ? head : '',
    signerOf(signature, fmt),
    fmt.name('role', signature.role),
    signature.void === undefined
      ? { text: fmt.name('meaning', signature.meaning), note: signature.authentication }
      : { text: fmt.t('void'), tone: 'open', note: signature.void },
    fmt.at(signature.at),
  ]);
};

export const approvalsSection = ({ approvals }: MigrationReport, fmt: Formatter): Section => ({
  title: fmt.t('approvals'),
  lead: fmt.t('approvalsLead'),
  blocks: [
    approvals.length === 0
      ? { kind: 'text', text: fmt.t('noApprovals') }
      : {
          kind: 'table',
          columns: [
            { title: fmt.t('approval'), share: 34 },
            { title: fmt.t('signedBy'), share: 18 },
            { title: fmt.t('role'), share: 16 },
            { title: fmt.t('meaning'), share: 14 },
            { title: fmt.t('signedAt') },
          ],
          rows: approvals.flatMap((approval) => linesOf(approval, fmt)),
        },
  ],
});
