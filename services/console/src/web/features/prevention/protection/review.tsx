import { Alert, Button, Group, Radio, Stack, Text } from '@mantine/core';
import type { Result } from '@perennial/client/client';
import { checkNameOf } from '@perennial/features/prevention/protection/messages';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { useT } from '../../../i18n/hooks.ts';
import { BackLink } from '../../../parts/back-link.tsx';
import { DataTable } from '../../../parts/data-table.tsx';
import { Facts } from '../../../parts/facts.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { Section } from '../../../parts/section.tsx';
import { errorText, Failed, Loading } from '../../../parts/state.tsx';
import { SubjectLink } from '../../../parts/subject-link.tsx';
import { Heading, Status, TicketLink, useRecoveryT, useSecurityT } from './parts.tsx';

type Review = Result<'get', '/v1/security-reviews/{no}'>;
type Decision = 'confirm' | 'revoke';

const Accounts = ({ review: { no, state, accounts, checks } }: { review: Review }) => {
  const [common, s, client] = [useT(), useSecurityT(), useQueryClient()];
  const mayDecide = useMe().can('site-security.decide') && state === 'awaitingDecisions';
  const [chosen, setChosen] = useState<ReadonlyMap<string, Decision>>(new Map());
  const decisionOf = ({ name, decision }: Review['accounts'][number]) => chosen.get(name) ?? decision;
  const decisions = accounts.flatMap((one) => {
    const decision = decisionOf(one);
    return decision ? { account: one.name, decision } : [];
  });
  const open = accounts.filter((one) => !decisionOf(one));
  const choose = (names: string[], decision: Decision) =>
    setChosen(new Map([...chosen, ...names.map((name) => [name, decision] as const)]));
  const save = useMutation({
    mutationFn: () =>
      api.post('/v1/security-reviews/{no}/decisions', { params: { no }, body: { decisions } }),
    onSuccess: () => client.invalidateQueries({ queryKey: ['protection'] }),
  });
  const actions = (
    <>
      <Button
        size="xs"
        variant="default"
        onClick={() =>
          choose(
            open.filter(({ flags }) => flags.length === 0).map(({ name }) => name),
            'confirm',
          )
        }
      >
        {s('accounts.confirmRest')}
      </Button>
      <Button
        size="xs"
        disabled={decisions.length === 0}
        loading={save.isPending}
        onClick={() => save.mutate()}
      >
        {s(open.length === 0 ? 'accounts.submit' : 'accounts.save')}
      </Button>
    </>
  );
  return (
    <Section title={s('accounts')} actions={mayDecide ? actions : null}>
      {save.error ? <Alert color="red">{errorText(save.error, common)}</Alert> : null}
      {mayDecide && open.length > 0 ? (
        <Text size="sm" c="dimmed">
          {s('accounts.left', { n: open.length })}
        </Text>
      ) : null}
      <DataTable
        query={{ data: { items: accounts } }}
        keyOf={({ name }) => name}
        none={s('accounts.none')}
        columns={[
          [
            s('account'),
            ({ name, detail }) => (
              <>
                {name}
                <Text size="xs" c="dimmed">
                  {detail}
                </Text>
              </>
            ),
          ],
          [
            s('findings'),
            ({ flags }) => (
              <Group gap={4}>
                {checks
                  .filter(({ id }) => flags.includes(id))
                  .map((check) => (
                    <Status key={check.id} of="flagged">
                      {checkNameOf(s, check)}
                    </Status>
                  ))}
              </Group>
            ),
          ],
          [
            s('decision'),
            (one) =>
              mayDecide ? (
                <Group
                  gap="md"
                  wrap="nowrap"
                  role="radiogroup"
                  aria-label={s('decision.of', { name: one.name })}
                >
                  {(['confirm', 'revoke'] as const).map((decision) => (
                    <Radio
                      key={decision}
                      size="xs"
                      miw="max-content"
                      name={`decision/${one.name}`}
                      label={s(`decision.${decision}`)}
                      checked={decisionOf(one) === decision}
                      onChange={() => choose([one.name], decision)}
                    />
                  ))}
                </Group>
              ) : one.decision ? (
                s(`decision.${one.decision}`)
              ) : (
                '–'
              ),
          ],
        ]}
      />
    </Section>
  );
};

export const ReviewPage = ({ no }: { no: string }) => {
  const [t, s, nameOf] = [useRecoveryT(), useSecurityT(), useNameOf()];
  const { data: review, error } = useQuery({
    queryKey: ['protection', 'review', no],
    queryFn: ({ signal }) => api.get('/v1/security-reviews/{no}', { params: { no }, signal }),
    refetchInterval: ({ state }) => state.data?.state === 'running' && 2_000,
  });
  if (!review) return error ? <Failed error={error} /> : <Loading />;
  const { state, approval, findingsTicket, revocationTicket } = review;
  return (
    <Stack>
      <BackLink to="/prevention" search={{ tab: 'reviews' }}>
        {s('review.all')}
      </BackLink>
      <Heading title={s('review.title', { no })} status={<Status of={state}>{s(`state.${state}`)}</Status>} />
      <Stack maw={560}>
        <Facts
          rows={[
            [t('site'), nameOf('sites', review.site)],
            [s('review.opened'), <Instant key="at" at={review.openedAt} />],
            [s('review.approval'), approval && <SubjectLink key="approval" type="approval" id={approval} />],
            [s('review.findingsTicket'), findingsTicket && <TicketLink key="findings" no={findingsTicket} />],
            [
              s('review.revocationTicket'),
              revocationTicket && <TicketLink key="revocation" no={revocationTicket} />,
            ],
          ]}
        />
      </Stack>
      <Section title={s('checks')}>
        <DataTable
          query={{ data: { items: review.checks } }}
          keyOf={({ id }) => id}
          none={s(`state.${state}`)}
          columns={[
            [
              s('check'),
              (check) => (
                <Text size="sm" miw="max-content">
                  {checkNameOf(s, check)}
                </Text>
              ),
            ],
            [t('state'), ({ outcome }) => <Status of={outcome}>{s(`outcome.${outcome}`)}</Status>],
            [
              s('findings'),
              ({ findings, truncated, unknown }) => (
                <>
                  <Text size="sm" style={{ whiteSpace: 'pre-line' }}>
                    {findings
                      .map(({ subject, detail }) => [subject, detail].filter(Boolean).join(': '))
                      .join('\n')}
                  </Text>
                  <Text size="sm" c="dimmed" style={{ whiteSpace: 'pre-line' }}>
                    {truncated ? s('findings.more') : unknown}
                  </Text>
                </>
              ),
            ],
          ]}
        />
      </Section>
      {state === 'running' ? null : <Accounts review={review} />}
    </Stack>
  );
};
