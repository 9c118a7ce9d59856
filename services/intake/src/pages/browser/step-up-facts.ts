/** What the step-up page shows of an approval, and of what is signed. */
import type { Approval, Challenge, Passkey } from './approval-types.ts';
import { el, facts } from './dom.ts';
import { label, lang, t } from './page.ts';

/** Both languages are signed, so both are shown; the reader's first. */
export const statementOf = ({ statement }: Pick<Approval, 'statement'>): HTMLElement => {
  const [first, second] = lang() === 'en' ? (['en', 'zh-CN'] as const) : (['zh-CN', 'en'] as const);
  return el(
    'section',
    { 'class': 'statement', 'aria-label': t('statement') },
    el('p', { lang: first }, statement[first]),
    el('p', { lang: second, class: 'second' }, statement[second]),
  );
};

const recordRows = ({ record, policy }: Pick<Approval, 'record' | 'policy'>): [string, string][] => [
  [t('record'), `${record.type} ${record.id} v${record.version}`],
  [t('hash'), record.hash],
  [t('policy'), `${policy.id} v${policy.version}`],
];

/** In the zone of the API's offset, e.g. `2026-12-29 18:29 (UTC+08:00)`. */
const timeText = (iso: string): string => iso.replace(/T(\d\d:\d\d)[\d:.]*([+-].*)/, ' $1 (UTC$2)');

export const overview = (approval: Approval): HTMLElement =>
  facts([
    [t('approval'), `${approval.no} · ${approval.title}`],
    [t('state'), label('approvalState', approval.state)],
    [t('customer'), approval.customer],
    [t('author'), approval.author.name],
    ...recordRows(approval),
    [
      t('signatures'),
      approval.signatures
        .filter((one) => one.void === undefined)
        .map(({ by, role, at }) => `${by.name} (${label('role', role)}) ${timeText(at)}`)
        .join('; '),
    ],
    [t('missing'), approval.missing.map(({ role, count }) => `${count} × ${label('role', role)}`).join(', ')],
    [t('deadline'), approval.deadline && timeText(approval.deadline)],
  ]);

/** Stays in sight when the manifest is folded away. */
export const signerFacts = ({ manifest: { signer, meaning } }: Challenge): HTMLElement =>
  facts([
    [t('signer'), signer.name],
    [t('meaning'), label('meaning', meaning)],
  ]);

export const manifestFacts = (
  { manifest, hash, expiresAt }: Challenge,
  passkeys: readonly Passkey[],
): HTMLElement => {
  const { signer, onBehalfOf, meaning, verdict, reason, authentication, credential, at, workflow } = manifest;
  const passkey = passkeys.find(({ id }) => id === credential)?.name;
  return facts([
    [t('signer'), `${signer.name} (${signer.id}, ${label('role', signer.role)})`],
    [t('onBehalfOf'), onBehalfOf?.name],
    [t('meaning'), label('meaning', meaning)],
    [t('verdict'), t(verdict === 'reject' ? 'reject' : 'approve')],
    [t('reason'), reason],
    ...recordRows(manifest),
    [t('authentication'), passkey === undefined ? authentication : `${authentication}: ${passkey}`],
    [t('at'), at],
    [t('workflow'), `${workflow.id} ${workflow.runId}`],
    [t('manifest'), hash],
    [t('validUntil'), expiresAt],
  ]);
};
