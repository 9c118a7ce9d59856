/** The ticket's defaults and guesses as questions, each answered in one click. */
import { Button, Group, Menu, Paper, Stack, Text } from '@mantine/core';
import type { Correction } from '@perennial/domain/desk/ticket/commands/rules';
import { impactAnswers, type SourcedField, sourcedFields } from '@perennial/domain/desk/ticket/context/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { useDirectory, useEntries } from '../../../../api/directory.ts';
import { useMessages, useT } from '../../../../i18n/hooks.ts';
import { errorText } from '../../../../parts/state.tsx';
import { type TicketDetail, useTicketCommand } from '../queries.ts';

type Answer = { label: string; body: Correction };

/** Further answers are in a menu. */
const maxButtons = 5;

const useAnswers = ({ customer, site, context }: TicketDetail): Record<SourcedField, Answer[]> => {
  const s = useMessages(contextMessages);
  const sites = useDirectory().sites.filter((one) => one.customer === customer);
  const installed = sites.find(({ id }) => id === site)?.modules ?? [];
  const modules = useEntries('modules').filter(({ id }) => installed.length === 0 || installed.includes(id));
  const { dataScope } = context;
  return {
    site: sites.map(({ id, name }) => ({ label: name, body: { site: id } })),
    module: modules.map(({ id, name }) => ({ label: name, body: { module: id } })),
    impact: impactAnswers.map((body) => ({ label: s(`answer.${body.impact}`), body })),
    dataScope: dataScope
      ? [
          { label: dataScope, body: { dataScope } },
          { label: s('answer.noData'), body: { dataScope: '' } },
        ]
      : [],
  };
};

export const Questions = ({ ticket }: { ticket: TicketDetail }) => {
  const t = useT();
  const s = useMessages(contextMessages);
  const answers = useAnswers(ticket);
  const { mutate, isPending, error } = useTicketCommand(ticket.no);
  const { sources, next } = ticket;
  const open = sourcedFields.filter((field) => sources[field] !== 'stated' && answers[field].length > 0);
  // Those who may write on the ticket may answer.
  if (open.length === 0 || !next.includes('messages') || !isUnresolved(ticket)) return null;
  const send = ({ body }: Answer): void => mutate({ command: 'correct', body, key: crypto.randomUUID() });
  const values = { ...ticket, dataScope: ticket.context.dataScope };

  const questionOf = (field: SourcedField) => {
    // Below P1, an outage that was read from the text is not what anybody believes.
    const isDoubted = field === 'impact' && ticket.impact === 'site' && ticket.level !== 'P1';
    const guess =
      sources[field] === 'inferred' && !isDoubted
        ? answers[field].find(({ body }) => body[field] === values[field])
        : undefined;
    const shown = guess ? [guess] : answers[field].slice(0, maxButtons);
    const more = answers[field].filter((one) => !shown.includes(one));
    return (
      <Group key={field} gap={6} role="group" aria-label={s(`question.${field}`)}>
        <Text size="sm">{s(`question.${field}`)}</Text>
        {shown.map((answer) => (
          <Button
            key={answer.body[field]}
            size="compact-sm"
            variant="default"
            maw="100%"
            disabled={isPending}
            onClick={() => send(answer)}
          >
            {guess ? s('confirm', { value: answer.label }) : answer.label}
          </Button>
        ))}
        {more.length > 0 ? (
          <Menu>
            <Menu.Target>
              <Button size="compact-sm" variant="subtle" disabled={isPending}>
                {s('other')}
              </Button>
            </Menu.Target>
            <Menu.Dropdown mah={320} style={{ overflowY: 'auto' }}>
              {more.map((answer) => (
                <Menu.Item key={answer.body[field]} onClick={() => send(answer)}>
                  {answer.label}
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        ) : null}
      </Group>
    );
  };
  return (
    <Paper component="section" aria-label={s('questions')} withBorder py={8} px="sm" flex="none">
      <Stack gap={6}>
        {open.map(questionOf)}
        {error ? (
          <Text size="xs" c="red" role="alert">
            {errorText(error, t)}
          </Text>
        ) : null}
      </Stack>
    </Paper>
  );
};
