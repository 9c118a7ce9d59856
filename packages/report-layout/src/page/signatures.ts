import { type ReviewState, reviewStateOf } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { authentications } from '@perennial/domain/platform/signature/rules';
import { labelOrId } from '@perennial/messages/labels';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import { withEmergencyMark, withPresetName } from '@perennial/messages/platform/signers';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, Section } from './model.ts';
import { tableOr } from './sections.ts';

type Signature<Time> = {
  by: { name: string };
  onBehalfOf?: { name: string };
  role?: string | undefined;
  meaning?: string;
  verdict?: string;
  reason?: string;
  authentication?: string;
  /** Why it no longer counts. */
  void?: string;
  at: Time;
};

export type SignedItem<Time = number> = {
  /** What was signed, in words. */
  title: string;
  /** The approval's number. It is not printed here. */
  no: string | undefined;
  state?: string;
  preset?: 'small-team' | undefined;
  emergencyReview?: ReviewState | undefined;
  signatures: readonly Signature<Time>[];
};

/** Without the signatures that no longer count. */
export const signedItemOf = (
  title: string,
  { no, state, policy, signatures, ...record }: ApprovalRecord,
): SignedItem => ({
  title,
  no,
  state,
  preset: policy.preset,
  emergencyReview: reviewStateOf(record),
  signatures: signatures.flatMap(({ void: voided, ...one }) => (voided ? [] : one)),
});

const meaningOf = (signature: Signature<unknown>, lang: Locale): Cell => {
  const l = layoutMessages(lang);
  const { meaning, verdict, authentication: method } = signature;
  if (signature.void !== undefined)
    return { text: l('void'), tone: 'open', note: labelOrId(lang, 'voidReason', signature.void) };
  if (verdict === 'reject') return { text: labelOrId(lang, 'meaning', 'rejected'), tone: 'bad' };
  const known = authentications.find((one) => one === method);
  const note = known ? l(known) : method;
  return meaning === undefined ? (note ?? '–') : { text: labelOrId(lang, 'meaning', meaning), note };
};

/** The electronic signatures of any report. */
export const signaturesSection = <Time>(
  items: readonly SignedItem<Time>[],
  { lang, at }: { lang: Locale; at: (time: Time) => string },
): Section => {
  const l = layoutMessages(lang);
  const all = items.flatMap(({ signatures }) => signatures);
  const isConfirmed = all.some(({ authentication }) => authentication === 'mailed-code');
  const hasMeanings = isConfirmed || all.some(({ meaning }) => meaning);
  const ifMeanings = <T>(value: T): T[] => (hasMeanings ? [value] : []);
  const rows = items.flatMap(({ title, state, preset, emergencyReview, signatures }): Cell[][] => {
    const head = {
      text: withEmergencyMark(withPresetName(title, lang, preset), lang, emergencyReview),
      note: state && labelOrId(lang, 'approvalState', state),
    };
    if (signatures.length === 0) return [[head, l('unsigned'), '–', ...ifMeanings('–'), '–']];
    return signatures.map((signature, i) => {
      const { by, onBehalfOf, reason, role } = signature;
      return [
        i === 0 ? head : '',
        {
          text: onBehalfOf ? l('onBehalf', { name: by.name, other: onBehalfOf.name }) : by.name,
          note: reason,
        },
        role === undefined ? '–' : labelOrId(lang, 'role', role),
        ...ifMeanings(meaningOf(signature, lang)),
        at(signature.at),
      ];
    });
  });
  const titles = isConfirmed
    ? [l('confirmedItem'), l('confirmedBy'), l('role'), l('method'), l('confirmedAt')]
    : [l('signedItem'), l('signedBy'), l('role'), ...ifMeanings(l('meaning')), l('signedAt')];
  return {
    title: l(isConfirmed ? 'confirmations' : 'signatures'),
    approvals: items.flatMap(({ no, signatures }) => (no && signatures.length > 0 ? no : [])),
    blocks: [tableOr(l('noSignatures'), { columns: titles.map((title) => ({ title })), rows })],
  };
};
