import { Alert, Badge, Button, Text } from '@mantine/core';
import type { SiteTest } from '@perennial/client/client';
import { stateOf } from '@perennial/domain/delivery/site-test/rules';
import { collectorKinds } from '@perennial/domain/prevention/collector/rules';
import { biMessages } from '@perennial/features/prevention/bi/messages';
import { erpMetricIds } from '@perennial/features/prevention/bi/rules';
import { collectorMessages } from '@perennial/features/prevention/collector/messages';
import { itemName } from '@perennial/features/prevention/health-check/messages';
import { useMutation, useQuery } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useLocale, useMessages, useT } from '../../../i18n/hooks.ts';
import { Refusal } from '../../../parts/form/form.tsx';
import { Rows } from '../../../parts/report-table.tsx';
import { type SiteProps, Step, useConnectT } from './step.tsx';

/** In the order in which the items are listed. */
const colors = { failed: 'red', warning: 'orange', notTried: 'gray', passed: 'teal' };
const stateColors = { failed: 'red', incomplete: 'yellow', passed: 'teal' };

const singles = [
  'target',
  'checkAgent',
  'connection',
  'readOnlyConnection',
  'sameDatabase',
  'notProduction',
  'platform',
  'survey',
  'url',
  'prometheus',
  'syntax',
  'upgrade/version',
  'upgrade/prerequisites',
  'upgrade/tables',
] as const;
const groups = ['upgrade', 'monitor', 'health', 'capacity', 'security', 'metric'] as const;

const useItemName = (site: string): ((id: string) => string) => {
  const [c, r, locale] = [useConnectT(), useMessages(biMessages), useLocale()];
  const { data } = useQuery({
    queryKey: ['monitors', 'names', site],
    queryFn: ({ signal }) => api.get('/v1/monitors', { query: { site }, signal }),
  });
  return (id) => {
    const single = singles.find((one) => one === id);
    if (single) return c(`item.${single}`);
    const collector = collectorKinds.find((one) => id.startsWith(`collector/${one}`));
    if (collector)
      return [
        c('collectors'),
        collectorMessages(locale)(`kind.${collector}`),
        ...id.split('/').slice(2),
      ].join(' · ');
    const group = groups.find((one) => id.startsWith(`${one}/`));
    const own = id.slice(id.lastIndexOf('/') + 1);
    const metric = erpMetricIds.find((one) => one === own);
    const monitor =
      group === 'monitor' || group === 'upgrade' ? data?.items.find((one) => one.id === own) : undefined;
    const name = metric ? r(`${metric}.name`) : (monitor?.settings.name ?? itemName({ id: own }, locale));
    return group ? `${c(`item.${group}`)} · ${name}` : id;
  };
};

const Results = ({ site, state, items }: SiteTest) => {
  const [t, c, explain, nameOf] = [useT(), useConnectT(), useExplain(), useItemName(site)];
  const having = (wanted: string) => items.filter(({ outcome }) => outcome === wanted);
  const count = (outcome: string): number => having(outcome).length;
  return (
    <>
      <Alert role="status" py="xs" color={stateColors[state]}>
        {c('summary', {
          state,
          passed: count('passed'),
          warning: count('warning'),
          failed: count('failed'),
          notTried: count('notTried'),
        })}
      </Alert>
      <Rows
        headings={[c('item'), t('common.result'), c('details')]}
        none={c('testEmpty')}
        minWidth={600}
        rows={Object.keys(colors)
          .flatMap(having)
          .map(({ id, outcome, evidence }) => ({
            key: id,
            cells: [
              <Text key="name" size="sm" miw={170}>
                {nameOf(id)}
              </Text>,
              <Badge key="outcome" variant="light" color={colors[outcome]} miw="max-content">
                {c(`outcome.${outcome}`)}
              </Badge>,
              <Text key="evidence" size="sm" style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}>
                {explain(evidence)}
              </Text>,
            ],
          }))}
      />
    </>
  );
};

export const TestStep = ({ site: { id, target } }: SiteProps) => {
  const c = useConnectT();
  const mayTest = useMe().can('site.test');
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => api.post('/v1/sites/{id}/test', { params: { id } }),
  });
  // An agent reads the tables only for a signed upgrade, so nothing on this page can complete that item.
  const items = data?.items.filter((item) => target?.kind !== 'agent' || item.id !== 'upgrade/tables');
  const isDone = stateOf(items ?? []) === 'passed';
  return (
    <Step name="test" isDone={isDone} hint={c('testHint')}>
      {mayTest ? (
        <Button size="xs" w="fit-content" loading={isPending} onClick={() => mutate()}>
          {c('test')}
        </Button>
      ) : null}
      {error ? <Refusal error={error} /> : null}
      {data ? <Results {...data} /> : null}
    </Step>
  );
};
