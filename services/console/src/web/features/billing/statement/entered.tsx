/** What the lists of payments and of account items share. */

import { Button, Group, Stack, Text } from '@mantine/core';
import type { Payment } from '@perennial/client/client';
import { accountMessages } from '@perennial/features/billing/statement/messages';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { problemOf } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { type Form, given } from '../../../parts/form/fields.ts';
import { useMoney } from '../../../parts/money.ts';
import { Failed } from '../../../parts/state.tsx';

type Entered = Omit<Payment, 'paidOn'>;

type RepeatedProps = { again: () => Promise<unknown>; close: () => void };

const Repeated = ({ again, close }: RepeatedProps) => {
  const [a, client] = [useMessages(accountMessages), useQueryClient()];
  const { mutate, isPending, error } = useMutation({
    mutationFn: again,
    onSuccess: () => {
      void client.invalidateQueries();
      close();
    },
  });
  return (
    <Stack>
      <Text role="status">{a('identical')}</Text>
      {error ? <Failed error={error} /> : null}
      <Group justify="flex-end">
        <Button variant="default" onClick={close}>
          {a('isSame')}
        </Button>
        <Button loading={isPending} onClick={() => mutate()}>
          {a('isSeparate')}
        </Button>
      </Group>
    </Stack>
  );
};

type RecordProps<B extends object> = {
  label: string;
  intro?: ReactNode;
  start?: string;
  variant?: string;
  form: Form<B>;
  send: (body: B & { separate?: boolean }, idempotencyKey: string) => Promise<Entered>;
};

/** Asks whether an identical record is a second one. */
export const RecordButton = <B extends object>({ send, ...dialog }: RecordProps<B>) => {
  const [a, { can }] = [useMessages(accountMessages), useMe()];
  if (!can('credit.write')) return null;
  return (
    <DialogButton
      {...dialog}
      send={(body, key): Promise<Partial<Entered> & { again?: () => Promise<unknown> }> =>
        send(body, key).catch((error: Error) => {
          if (problemOf(error)?.errors?.[0]?.code !== 'identical') throw error;
          return { again: () => send({ ...body, separate: true }, key) };
        })
      }
      answer={({ isEarly, isInOpening, again }, close) =>
        again ? (
          <Repeated again={again} close={close} />
        ) : (
          (isEarly || isInOpening) && <Text>{a(isEarly ? 'isEarly' : 'isInOpening')}</Text>
        )
      }
      changes={[]}
    />
  );
};

type ReversalProps = {
  of: Entered & { paidOn?: string; date?: string };
  send: (body: { no: string; reason?: string }) => Promise<unknown>;
};

export const Reversal = ({ of, send }: ReversalProps) => {
  const [t, a, money, { can }] = [useT(), useMessages(accountMessages), useMoney(), useMe()];
  const { no, amount, currency, reference, reversedOn, paidOn, date } = of;
  if (reversedOn) return a('reversed', { date: reversedOn });
  if (!can('credit.write')) return null;
  return (
    <DialogButton
      label={a('reverse')}
      aria-label={`${a('reverse')}: ${no}`}
      intro={
        <span translate="no">
          {[no, paidOn ?? date, money(amount, currency), reference].filter(Boolean).join(' · ')}
        </span>
      }
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional }],
        bodyOf: (values) => ({ no, ...given(values, 'reason') }),
      }}
      send={send}
      changes={[]}
    />
  );
};
