/** The second step of saving a contract: its changes and their impact, then the confirmation. */

import { Alert, Checkbox, Stack, Text, Title } from '@mantine/core';
import type { ContractResult } from '@perennial/client/client';
import { shareSites } from '@perennial/domain/contracts/contract/sites';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { todayIn } from '@perennial/messages/format/time';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api, reasonHeader } from '../../../../api/client.ts';
import { useMe } from '../../../../api/me.ts';
import { isReasonOptional } from '../../../../api/optional-reasons.ts';
import { useLocale } from '../../../../i18n/hooks.ts';
import { ConcessionStatement } from '../../../../parts/concessions.tsx';
import { Facts } from '../../../../parts/facts.tsx';
import { given } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { clearPageDrafts } from '../../../../parts/form/use-form-state.ts';
import { useInstant } from '../../../../parts/instant.tsx';
import { useMoney } from '../../../../parts/money.ts';
import { useRegisterContext } from '../../../customers/register/index.ts';
import { ImpactTable } from '../../calendar/index.ts';
import type { Contract } from '../queries.ts';
import { Stages } from '../sla-targets.tsx';
import { ContractDiff } from './diff.tsx';

export type Application = {
  file: Blob;
  ifMatch?: string;
  basedOn?: number;
  editedFrom?: number;
  agreed?: string;
  effectiveFrom?: string;
};

export const applyContract = ({ file, ifMatch, ...query }: Application, dryRun: boolean, reason?: string) =>
  api.post('/v1/contracts', {
    query: { ...query, dryRun: `${dryRun}` },
    body: file,
    ifMatch,
    headers: { 'Content-Type': file.type, ...reasonHeader(reason) },
  });

type Props = {
  application: Application;
  preview: ContractResult;
  others: readonly Contract[];
  onBack: () => void;
  onSaved?: () => void;
};

export const Review = ({ application, preview, others, onBack, onSaved }: Props) => {
  const me = useMe();
  const { t, s, nameOf } = useRegisterContext();
  const [instant, money, client, navigate] = [useInstant(), useMoney(), useQueryClient(), useNavigate()];
  const c = concessionMessages(useLocale());
  const [isAgreed, setAgreed] = useState(false);
  const { contract, diff, mayRecordAgreed, feeByYearEnd: owed, ownerMail } = preview;
  const statement = isAgreed ? undefined : preview.statement;
  const { id, customer, from, to, annualFee, version, timeZone } = contract;
  const currency = annualFee?.currency ?? 'CNY';
  const stored = others.find((one) => one.id === id);
  if (preview.unchanged)
    return (
      <Text size="sm" role="status">
        {s('terms.unchanged')}
      </Text>
    );
  const overlapping = others.filter(
    (one) =>
      one.id !== id &&
      one.customer === customer &&
      one.from <= to &&
      from <= one.to &&
      shareSites(one, contract),
  );
  const today = todayIn(timeZone);
  const isInForce = ({ from: first, to: last }: Pick<Contract, 'from' | 'to'>): boolean =>
    first <= today && today <= last;
  const heading = (text: string) => (
    <Title order={3} size="h5">
      {text}
    </Title>
  );
  return (
    <Stack>
      {preview.warnings?.map(({ message }) => (
        <Alert key={message} color="orange" role="note">
          {message}
        </Alert>
      ))}
      {overlapping.length === 0 ? null : (
        <Alert color="orange" role="note">
          {s('terms.overlap', { ids: overlapping.map((one) => one.id).join(', ') })}
        </Alert>
      )}
      {[contract, ...overlapping].some(isInForce) ||
      others.some((one) => one.id !== id && one.customer === customer && isInForce(one)) ? null : (
        <Alert color="orange" role="note">
          {s('terms.notInForce')}
        </Alert>
      )}
      {stored ? (
        <>
          <Text size="sm">{s('terms.nextVersion', { version, time: instant(contract.effectiveFrom) })}</Text>
          <ContractDiff
            diff={diff}
            creditClauses={[contract, stored].flatMap((one) => one.credits?.clauses ?? [])}
            feeTerms={[contract, stored].flatMap((one) => one.feeAdjustment?.terms ?? [])}
            currency={currency}
          />
          {owed && owed.old !== owed.next ? (
            <Text size="sm" fw={600}>
              {s('terms.feeByYearEnd', {
                from: owed.from,
                date: owed.date,
                old: money(owed.old, stored.annualFee?.currency ?? currency),
                next: money(owed.next, currency),
              })}
            </Text>
          ) : null}
          {heading(s('terms.impact'))}
          <ImpactTable impact={preview} />
        </>
      ) : (
        <>
          <Facts
            rows={[
              [t('common.id'), id],
              [t('common.customer'), nameOf('customers', customer)],
              [s('terms.term'), `${from} – ${to}`],
              [s('terms.fee'), annualFee && money(annualFee.amount, annualFee.currency)],
            ]}
          />
          <Stages contract={contract} today={today} />
          <Text size="sm">{s('terms.noImpact')}</Text>
        </>
      )}
      {mayRecordAgreed ? (
        <Checkbox label={s('terms.agreed')} checked={isAgreed} onChange={() => setAgreed(!isAgreed)} />
      ) : null}
      {statement ? (
        <Alert color="orange" role="note" title={c('needed')}>
          <ConcessionStatement statement={statement} />
        </Alert>
      ) : null}
      {ownerMail && !statement ? <Text size="sm">{s(`terms.ownerMail.${ownerMail}`)}</Text> : null}
      <FieldsForm
        form={{
          fields: stored
            ? [
                {
                  kind: 'line',
                  name: 'reason',
                  label: t('common.reason'),
                  hint: s('terms.reasonHint'),
                  optional: !statement && isReasonOptional(),
                },
              ]
            : [],
          bodyOf: (values) => given(values, 'reason'),
        }}
        button={statement ? c('request') : s(stored ? 'terms.saveAmendment' : 'terms.create')}
        // What was previewed is what is saved, or nothing.
        send={({ reason }) =>
          applyContract({ ...application, basedOn: version - 1, agreed: `${isAgreed}` }, false, reason)
        }
        onBack={onBack}
        onDone={() => {
          clearPageDrafts(me);
          void client.invalidateQueries();
          if (onSaved) onSaved();
          else void navigate({ to: '/contracts/$id', params: { id } });
        }}
      />
    </Stack>
  );
};
