import type { BackupResult } from './backup.ts';
import type { RestoreResult } from './restore.ts';

/** A heading with its indented items; nothing if there are none. */
export const section = (heading: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : ['', heading, ...items.map((item) => `  ${item}`)];

export const damagedLines = (damaged: BackupResult['damaged']): string[] =>
  section(
    'Attachments that could not be read:',
    damaged.map(({ id, error }) => `${id.split('/')[0]}: ${error}`),
  );

export const backupLines = ({
  file,
  documents,
  temporal,
  bytes,
  deleted,
  damaged,
}: BackupResult): string[] => [
  `Wrote ${file} (${(bytes / 1e6).toFixed(1)} MB): ${documents} documents${temporal ? ' and the local Temporal database' : ''}.`,
  ...(damaged.length > 0
    ? [`INCOMPLETE: it has all records, but lacks ${damaged.length} of the attachments.`]
    : []),
  ...(temporal ? [] : ['Temporal is not included; back up its database separately.']),
  'The backup cannot be restored without the master key. Keep that key and the audit anchors in another place.',
  ...section('Files that were deleted during the backup, and are not in it:', deleted),
  ...damagedLines(damaged),
];

const replacedLines = ({ copy, later, laterFiles }: RestoreResult): string[] => [
  ...(copy ? [`The replaced store is saved in ${copy.file}. Restore that file to undo this restore.`] : []),
  ...(copy?.incomplete
    ? [`That copy is incomplete: it lacks ${copy.damaged.length} of the attachments.`]
    : []),
  ...(laterFiles > 0 ? [`Later attachments in the bucket that were kept: ${laterFiles}.`] : []),
  ...section(
    'Later records, which the backup lacks or has in an older state:',
    later.map(({ tenant, type, added, changed }) => `${tenant}: ${type}: ${added} added, ${changed} changed`),
  ),
];

export const restoreLines = (result: RestoreResult): string[] => [
  `Restored ${result.documents} documents from the backup of ${result.takenAt}.`,
  result.temporal === 'restored' ? 'Temporal was restored too.' : 'Temporal was left as it is.',
  `Sessions ended: ${result.sessionsEnded}.`,
  ...replacedLines(result),
  ...section(
    'Reapplied from the replaced store:',
    result.reapplied.map(({ tenant, record, action }) => `${tenant}: ${action} ${record}`),
  ),
  ...result.unknown.flatMap(({ tenant, why, review }) => [
    '',
    `Erasures and revocations of ${tenant} after the backup are unknown: ${why}.`,
    'Repeat them from your own records, and review:',
    ...review.map((item) => `  ${item}`),
  ]),
  ...section(
    'Paused until a person confirms the real state of the site:',
    result.held.map(({ tenant, kind, no }) => `${tenant}: ${kind} ${no}`),
  ),
  ...section(
    'Settings that the backed-up installation had and this one lacks. Set those that it needs before you start it:',
    result.missingSettings,
  ),
  ...section('Warnings:', result.warnings),
  ...section('Next:', [
    'Start Perennial, then run `perennial reconcile`.',
    ...(result.hasBucket
      ? [
          'The attachments were restored into MongoDB. Run `perennial storage move --to s3`, then `perennial storage clean`.',
        ]
      : []),
    ...result.auditBehind.map(
      (tenant) =>
        `A security administrator of ${tenant} must run \`perennial audit restored --reason TEXT\`; until then, no new events are signed into its audit log.`,
    ),
  ]),
];
