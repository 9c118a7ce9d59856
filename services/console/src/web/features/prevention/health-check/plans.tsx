import type { HealthCheckPlan } from '@perennial/client/client';
import { resourceKinds } from '@perennial/features/prevention/capacity/rules';
import { healthCheckMessages, healthCheckPages } from '@perennial/features/prevention/health-check/messages';
import { intervals, itemKinds } from '@perennial/features/prevention/health-check/rules';
import { defaultPlan } from '@perennial/features/prevention/health-check/rules/checklist';
import { useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useNameOf } from '../../../api/directory.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field, Values } from '../../../parts/form/fields.ts';
import { Instant } from '../../../parts/instant.tsx';
import { Rows, Section } from '../../../parts/report-table.tsx';
import { Failed, Loading } from '../../../parts/state.tsx';
import { contractsQuery } from '../../contracts/contract/index.ts';
import { useProbeFields } from './probe-fields.ts';

const EditPlan = ({ id, plan }: { id: string; plan: HealthCheckPlan | undefined }) => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const probeFields = useProbeFields();
  const { enabled, every, day, hour, graceDays, checklist } = plan ?? defaultPlan;
  const isOwn = ({ kind }: Values): boolean => kind === 'probe';
  const t = useT();
  const kinds = choicesOf(itemKinds, (kind) =>
    kind === 'probe' || kind === 'capacity' ? s(`kind.${kind}`) : r(`item.${kind}`),
  );
  const columns: Field[] = [
    { kind: 'line', name: 'id', label: s('plan.id'), quarter: true },
    { kind: 'pick', name: 'kind', label: s('plan.kind'), choices: kinds, quarter: true },
    { kind: 'number', name: 'min', label: s('plan.min'), optional: true, quarter: true },
    { kind: 'number', name: 'max', label: s('plan.max'), optional: true, quarter: true },
    {
      kind: 'pick',
      name: 'resource',
      label: s('resource'),
      choices: choicesOf(resourceKinds, (kind) => r(`item.${kind}`)),
      when: ({ kind }) => kind === 'capacity',
    },
    { kind: 'line', name: 'name.zh', label: s('plan.nameZh'), optional: true, half: true, when: isOwn },
    { kind: 'line', name: 'name.en', label: s('plan.nameEn'), optional: true, half: true, when: isOwn },
    ...probeFields(undefined, (values) => isOwn(values) || values.kind === 'table-growth'),
  ];
  const fields: Field[] = [
    {
      kind: 'choice',
      name: 'every',
      label: s('plan.every'),
      choices: choicesOf(intervals, (one) => r(`every.${one}`)),
    },
    { kind: 'number', name: 'day', label: s('plan.day'), hint: s('plan.dayHint'), half: true },
    { kind: 'number', name: 'hour', label: s('plan.hour'), hint: s('plan.hourHint'), half: true },
    { kind: 'number', name: 'graceDays', label: s('plan.graceDays') },
    { kind: 'flag', name: 'enabled', label: s('plan.enabled'), optional: true },
    { kind: 'rows', name: 'checklist', label: s('plan.checklist'), add: s('plan.addItem'), columns },
    {
      kind: 'line',
      name: 'reason',
      label: t('common.reason'),
      optional: isReasonOptional,
      when: () => plan !== undefined,
    },
  ];
  return (
    <DialogButton
      size="compact-xs"
      label={s(plan ? 'plan.edit' : 'plan.add')}
      submit={s('save')}
      start={`plan-${id}`}
      form={bind(fields, { enabled, every, day, hour, graceDays, checklist })}
      edits={`health-check-plan/${id}`}
      send={({ reason, ...body }, _key, ifMatch) =>
        api.put('/v1/health-check-plans/{id}', {
          ifMatch,
          params: { id },
          body,
          headers: reasonHeader(reason?.toString()),
        })
      }
      changes={[]}
    />
  );
};

export const Plans = () => {
  const s = useMessages(healthCheckPages);
  const r = useMessages(healthCheckMessages);
  const [nameOf, mayWrite] = [useNameOf(), useMe().can('health-check.write')];
  const contracts = useQuery(contractsQuery);
  const plans = useQuery({
    queryKey: ['health-checks', 'plans'],
    queryFn: ({ signal }) => fetchAllPages((query) => api.get('/v1/health-check-plans', { query, signal })),
  });
  const error = contracts.error ?? plans.error;
  if (!contracts.data || !plans.data) return error ? <Failed error={error} /> : <Loading />;
  return (
    <Section title={s('plans')}>
      <Rows
        headings={[
          r('contract'),
          r('customer'),
          s('plan.every'),
          s('plan.next'),
          s('plan.missed'),
          ...(mayWrite ? [s('plan.checklist')] : []),
        ]}
        none={s('plans.none')}
        minWidth={640}
        rows={contracts.data.map(({ id, customer }) => {
          const plan = plans.data.find((one) => one.id === id);
          const next = plan?.nextDueAt ? (
            <Instant key="next" at={plan.nextDueAt} />
          ) : (
            plan && s('plan.paused')
          );
          const edit = mayWrite ? [<EditPlan key="edit" id={id} plan={plan} />] : [];
          const every = plan ? r(`every.${plan.every}`) : s('plan.none');
          return {
            key: id,
            cells: [
              nameOf('contracts', id),
              nameOf('customers', customer),
              every,
              next,
              plan?.missed.length,
              ...edit,
            ],
          };
        })}
      />
    </Section>
  );
};
