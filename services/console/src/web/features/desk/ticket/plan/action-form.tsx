/** A form that shows the server's plan for what has been entered, and sends it as one action. */
import { Paper, Text } from '@mantine/core';
import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import { readersOf } from '@perennial/domain/desk/ticket/text-readers';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { problemOf } from '../../../../api/client.ts';
import { useT } from '../../../../i18n/hooks.ts';
import { type Field, type Form, isOptional, shownOf, type Values } from '../../../../parts/form/fields.ts';
import { FieldsForm } from '../../../../parts/form/form.tsx';
import { errorText } from '../../../../parts/state.tsx';
import { type TicketDetail, useTicketCommand } from '../queries.ts';
import { planQuery, type Step, sampleText } from './query.ts';
import { usePlanText } from './use-plan-text.ts';

const Plan = ({ ticket, steps }: { ticket: TicketDetail; steps: Step[] | undefined }) => {
  const t = useT();
  const textOf = usePlanText(ticket);
  const { data, error } = useQuery({ ...planQuery(ticket.no, steps ?? []), enabled: steps !== undefined });
  // Invalid input is reported at its field when the form is submitted.
  const refusal = error && problemOf(error)?.code !== 'request.invalid' && errorText(error, t);
  const lines = data && !error ? textOf(data) : [refusal || t('ticketPlan.pending')];
  return (
    <Paper
      component="section"
      aria-label={t('ticketPlan.title')}
      aria-live="polite"
      bg="var(--surface)"
      p="sm"
      mih={104}
    >
      <Text size="xs" fw={600}>
        {t('ticketPlan.title')}
      </Text>
      {lines.map((line) => (
        <Text key={line} size="sm" style={{ overflowWrap: 'anywhere' }}>
          {line}
        </Text>
      ))}
    </Paper>
  );
};

/** Form fields that are named differently in the command. */
const bodyNames: Record<string, string> = { wayText: 'rollback', step: 'what', whyNone: 'noChange' };

type Props = {
  ticket: TicketDetail;
  /** Decides who reads each text field. One named `text` is a message to the customer. */
  command: PostedCommand;
  form: Form<Step[]>;
  button: string;
  intro?: ReactNode;
  draftName?: string;
  onRefused?: (error: unknown) => void;
  onDone: () => void;
  onBack: () => void;
};

export const ActionForm = ({ ticket, command, form, onRefused, ...props }: Props) => {
  const t = useT();
  const client = useQueryClient();
  const { mutateAsync } = useTicketCommand(ticket.no);
  const readersAt = ({ kind, name }: Field) =>
    kind === 'text' || kind === 'line'
      ? readersOf(name === 'text' ? 'updates' : command, bodyNames[name] ?? name)
      : undefined;

  const stepsOf = ({ actionPlan: _, ...values }: Values): Step[] => form.bodyOf(values);
  /** Undefined while a required choice is missing. */
  const sampleOf = (values: Values): Step[] | undefined => {
    const sample = { ...values };
    for (const field of shownOf(form.fields, values)) {
      const { kind, name, initially } = field;
      const text = values[name]?.trim();
      if (kind === 'slot' || kind === 'note' || (!text && isOptional(field, values))) continue;
      // The requester is part of the plan.
      const isFreeText = readersAt(field) !== undefined && name !== 'name' && name !== 'phone';
      if (!text && !isFreeText) return undefined;
      if (isFreeText && (!text || values[name] !== initially)) sample[name] = sampleText;
    }
    return stepsOf(sample);
  };

  const send = async (values: Values, key: string): Promise<void> => {
    const shown = client.getQueryState(planQuery(ticket.no, sampleOf(values) ?? []).queryKey);
    const body = { steps: stepsOf(values), planId: shown?.data?.id };
    await mutateAsync({ command: 'actions', body, key }, { onError: onRefused });
  };

  const fields = form.fields.map((field): Field => {
    const readers = readersAt(field);
    return readers
      ? { ...field, hint: [t(`ticketForm.readers.${readers}`), field.hint].filter(Boolean).join(' · ') }
      : field;
  });
  const render = (values: Values) => <Plan ticket={ticket} steps={sampleOf(values)} />;
  return (
    <FieldsForm
      {...props}
      form={{
        fields: [...fields, { kind: 'slot', name: 'actionPlan', label: '', render }],
        bodyOf: (values) => values,
      }}
      send={send}
    />
  );
};
