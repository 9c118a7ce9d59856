/** What the lists of payments and of account items share. */
import { Button, Group, Stack, Text } from '@mantine/core';
import type { Payment } from '@perennial/client/client';
import { accountMessages } from '@perennial/features/statement/messages';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { useMe } from '../../api/me.ts';
import { isReasonOptional } from '../../api/optional-reasons.ts';
import { useMessages, useT } from '../../i18n/hooks.ts';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { type Form, given } from '../../parts/form/fields.ts';
import { Failed } from '../../parts/state.tsx';

type Entered = Omit<Payment, 'paidOn'>;

type RepeatedProps = { no: string; again: () => Promise<unknown>; close: () => void };

const Repeated = ({ no, again, close }: RepeatedProps) => {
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
      <Text role="status">{a('repeated', { no })}</Text>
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
      send={async (body, key) => ({
        ...(await send(body, key)),
        again: () => send({ ...body, separate: true }, key),
      })}
      answer={({ no, repeated, isEarly, isInOpening, again }, close) =>
        repeated ? (
          <Repeated no={no} again={again} close={close} />
        ) : (
          (isEarly || isInOpening) && <Text>{a(isEarly ? 'isEarly' : 'isInOpening')}</Text>
        )
      }
      changes={[]}
    />
  );
};

type ReversalProps = { of: Entered; send: (body: { no: string; reason?: string }) => Promise<unknown> };

export const Reversal = ({ of: { no, reversedOn }, send }: ReversalProps) => {
  const [t, a, { can }] = [useT(), useMessages(accountMessages), useMe()];
  if (reversedOn) return a('reversed', { date: reversedOn });
  if (!can('credit.write')) return null;
  return (
    <DialogButton
      label={a('reverse')}
      aria-label={`${a('reverse')}: ${no}`}
      form={{
        fields: [{ kind: 'line', name: 'reason', label: t('common.reason'), optional: isReasonOptional }],
        bodyOf: (values) => ({ no, ...given(values, 'reason') }),
      }}
      send={send}
      changes={[]}
    />
  );
};
