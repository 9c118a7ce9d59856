/** What can be done with a document, and with the revision that is shown. */
import type { ControlledDocument, DocumentRevision } from '@perennial/client/client';
import { signerRoles } from '@perennial/features/quality/document/rules';
import { trainingPages } from '@perennial/features/quality/training/messages';
import { todayIn } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { useQuery } from '@tanstack/react-query';
import { postForm } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { ButtonLink } from '../../../parts/links.tsx';
import { SignerCheck } from '../../../parts/signer-check.tsx';
import { dayOf, standingsQuery } from '../../../parts/standings.tsx';
import { useSettingsFields } from './settings.ts';

type Props = { document: ControlledDocument; revision: DocumentRevision };
type Step = 'submit' | 'recall' | 'discard' | 'withdraw' | 'review' | 'destroy';

const changes = ['training'];

export const ConfirmReading = ({ document: { no }, revision: { number, title } }: Props) => {
  const s = useMessages(trainingPages);
  const me = useMe();
  const { data } = useQuery(standingsQuery({ item: no, person: me.id }));
  const [own] = data?.items ?? [];
  if (own?.state === 'read' && own.record) return s('read.done', { date: dayOf(own.record.date) });
  return own?.required && me.can('document.confirm') ? (
    <DialogButton
      variant="filled"
      label={s('read')}
      intro={s('read.statement', { no, title, number })}
      form={{ fields: [], bodyOf: () => ({ revision: number }) }}
      send={(body) => postForm('/v1/documents/{no}/read', { params: { no }, body })}
      changes={changes}
    />
  ) : null;
};

export const Settings = ({ document: { no, type, control, rev } }: Pick<Props, 'document'>) => {
  const t = useT();
  const s = useMessages(trainingPages);
  const fields = useSettingsFields();
  if (!useMe().can('document.control') || !control) return null;
  const { owner, audience, dueDays, reviewMonths, keepYears } = control;
  const record = { type, owner, audience, dueDays, reviewMonths, keepYears, rev };
  return (
    <DialogButton
      label={s('change')}
      title={s('settings')}
      submit={s('save')}
      form={bind([...fields, { kind: 'line', name: 'reason', label: t('common.reason') }], record)}
      edits={`document/${no}`}
      send={(body, _key, ifMatch) =>
        postForm('/v1/documents/{no}/settings', { ifMatch, params: { no }, body })
      }
      changes={changes}
    />
  );
};

export const Actions = ({ document: { no, rev, revisions }, revision }: Props) => {
  const t = useT();
  const s = useMessages(trainingPages);
  const { can, id } = useMe();
  const { state, number, waitsFor, keepUntil = '9999', destruction } = revision;
  const reason: Field[] = [{ kind: 'text', name: 'reason', label: t('common.reason') }];
  const step = (name: Step, fields = reason, more = {}) => (
    <DialogButton
      variant={name === 'submit' ? 'filled' : 'default'}
      label={s(`step.${name}`)}
      intro={s(`step.${name}.about`)}
      form={bind(fields, undefined)}
      send={(body) =>
        postForm(`/v1/documents/{no}/${name}`, { params: { no }, body: { ...body, ...more, rev } })
      }
      changes={changes}
    />
  );
  const choices = choicesOf(signerRoles, (role) => t(`role.${role}`));
  const signers: Field[] = [
    { kind: 'pick', name: 'reviewer', label: s('reviewer'), choices, initially: 'lead', half: true },
    { kind: 'pick', name: 'approver', label: s('approver'), choices, initially: 'qa', half: true },
    {
      kind: 'slot',
      name: 'signers',
      label: '',
      render: ({ reviewer, approver }) =>
        reviewer &&
        approver && (
          <SignerCheck
            roles={`${reviewer},${approver}`}
            authors={[id, ...(revision.authors ?? [])].join(',')}
          />
        ),
    },
  ];
  const isSubmitted = (of = state) => of === 'in-review' || of === 'in-approval' || of === 'approved';
  const latest = revisions.at(-1)?.state;
  const [writes, controls] = [can('document.write'), can('document.control')];
  return (
    <>
      {controls && state === 'effective' && step('review')}
      {controls && state === 'effective' && step('withdraw')}
      {controls &&
        !destruction &&
        keepUntil < todayIn(defaultTimeZone) &&
        step('destroy', reason, { revision: number })}
      {writes && isSubmitted() && step('recall')}
      {writes && (state === 'draft' || isSubmitted()) && step('discard')}
      {writes && !isSubmitted(latest) && (
        <ButtonLink size="xs" variant="default" to="/documents/$no/edit" params={{ no }}>
          {s(latest === 'draft' ? 'document.edit' : 'document.revise')}
        </ButtonLink>
      )}
      {writes && state === 'draft' && step('submit', signers)}
      {waitsFor && can('approval.read') && (
        <ButtonLink size="xs" to="/approvals/$no" params={{ no: waitsFor }}>
          {s('toApproval')}
        </ButtonLink>
      )}
    </>
  );
};
