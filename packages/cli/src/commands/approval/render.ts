import { locale, named, t } from '@perennial/cli-kit/language';
import { pageColumns, wrap } from '@perennial/cli-kit/output/fit';
import { formatTime, paragraphs, shortHash, versioned } from '@perennial/cli-kit/output/format';
import { dueText } from '@perennial/cli-kit/output/live';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Approval, ApprovalDetail, SignatureManifest } from '@perennial/client/client';
import { briefIn, requestIn, summaryText, titleIn } from '@perennial/compose/summary/read';
import { oneLine } from '@perennial/domain/text/rules';
import { accountChangeMessages } from '@perennial/messages/platform/account-change';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import { signerMessages } from '@perennial/messages/platform/signers';

const missingText = ({ missing }: Approval): string =>
  missing.map(({ count, role }) => `${count} ${named('role', role)}`).join(', ');

const recordText = (record: Approval['record']): string =>
  `${record.type} ${versioned(record)} ${shortHash(record.hash)}`;

export const approvalsTable = (approvals: Approval[]): string =>
  table(
    approvals.map((one) => ({
      no: one.no,
      state: named('approvalState', one.state),
      customer: one.customer,
      title: titleIn(one, locale()),
      missingSignatures: missingText(one),
      due: formatTime(one.deadline),
    })),
  );

/** The risk class, reason and evidence. Users' text is indented, so that it cannot pass for a heading. */
const basisText = (basis?: ApprovalDetail['basis']): string | undefined =>
  basis?.[locale()]
    .flatMap(({ label, lines, files = [] }) => [
      oneLine(label),
      ...[
        ...lines.flatMap((text) => text.split('\n')).flatMap((line) => wrap(oneLine(line), pageColumns - 2)),
        ...files.map(({ name, path }) => oneLine(`${name} ${path}`)),
      ].map((line) => `  ${line}`),
    ])
    .join('\n');

const briefText = (no: string, manifest: SignatureManifest): string | undefined => {
  const lines = briefIn(manifest, locale())?.map((line) => `- ${line}`);
  return (
    lines && paragraphs([requestIn(manifest, locale()), ...lines].join('\n'), t('approval.fullText', { no }))
  );
};

/** What the signer is about to sign. */
export const statementText = (
  no: string,
  manifest: SignatureManifest,
  basis?: ApprovalDetail['basis'],
): string =>
  paragraphs(
    briefText(no, manifest) ??
      paragraphs(
        manifest.summary && summaryText(manifest, locale()),
        manifest.statement[locale()],
        basisText(basis),
      ),
    facts({
      signer: `${manifest.signer.name} (${named('role', manifest.signer.role)})`,
      onBehalfOf: manifest.onBehalfOf?.name,
      meaning: `${named('meaning', manifest.meaning)} / ${named('approvalVerdict', manifest.verdict)}`,
      reason: manifest.reason,
      record: recordText(manifest.record),
    }),
  );

export const approvalSheet = (approval: ApprovalDetail): string => {
  const emergency = approval.breakGlass ?? approval.retrospective;
  return paragraphs(
    facts({
      no: approval.no,
      state: named('approvalState', approval.state),
      title: titleIn(approval, locale()),
      customer: approval.customer,
      statement: approval.statement[locale()],
      record: recordText(approval.record),
      policy: versioned(approval.policy),
      author: approval.author.name,
      missingSignatures: missingText(approval),
      blocked:
        approval.unfillable &&
        signerMessages(locale())('nobody', {
          roles: approval.unfillable.map(({ role }) => named('role', role)).join(', '),
        }),
      due: formatTime(approval.deadline),
      breakGlass: approval.breakGlass?.reason,
      review: emergency?.review?.by.name ?? dueText(emergency?.reviewDueAt),
    }),
    approval.summary && summaryText(approval, locale()),
    basisText(approval.basis),
    table(
      approval.signatures.map(({ at, by, onBehalfOf, role, meaning, authentication, id, void: voided }) => ({
        time: formatTime(at),
        signer: onBehalfOf ? t('approval.signedFor', { signer: by.name, person: onBehalfOf.id }) : by.name,
        role: named('role', role),
        meaning: voided
          ? named('voidReason', voided.why)
          : [
              named('meaning', meaning),
              ...(authentication === 'mailed-code' ? [confirmationMessages(locale())('method')] : []),
            ].join(' · '),
        id,
      })),
    ),
    approval.signatures
      .flatMap(({ by, accountChanges = [] }) =>
        accountChanges.map(
          ({ kind, at }) => `${by.name} · ${formatTime(at)} · ${accountChangeMessages(locale())(kind)}`,
        ),
      )
      .join('\n'),
  );
};
