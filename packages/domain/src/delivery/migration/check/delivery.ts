/** Checks a plan whose target is MySQL or MariaDB. The other checks see only its mirror in staging. */

import { planFinding } from '../message.ts';
import type { Plan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import type { DeliveryFacts, Finding, PlanFacts } from './rules.ts';

const listed = (names: readonly string[]): string => [...new Set(names)].join(', ');

/** What keeps a delivery from being written or undone exactly. */
export const hazardFindings = ({
  database,
  missing,
  engines,
  triggers,
}: Omit<DeliveryFacts, 'repeated'>): Finding[] => {
  const privileges = listed(missing.map(({ privilege }) => privilege));
  const tables = listed(missing.flatMap(({ privilege, table }) => (privilege === 'TRIGGER' ? table : [])));
  return [
    ...(privileges
      ? [planFinding('error', '/target/connection', 'deliver.privileges', { privileges, database })]
      : []),
    ...(tables ? [planFinding('error', '/target/connection', 'deliver.triggersUnknown', { tables })] : []),
    ...engines.map((params) => planFinding('error', '/target', 'deliver.engine', params)),
    ...triggers.map(({ name, undoable }) =>
      undoable
        ? planFinding('warning', '/target', 'deliver.triggerStays', { name }, 'notice')
        : planFinding('error', '/target', 'deliver.trigger', { name }),
    ),
  ];
};

/** These need no database, and the mirror cannot be built with them. */
export const deliverySettingFindings = (plan: Plan): Finding[] => {
  if (plan.target.kind !== 'mysql') return [];
  const { loadOnly, staging, createTarget, application, largeObjects, sequences, rehearsals } = plan;
  const unsupported = {
    createTarget,
    application,
    largeObjects,
    sequences: sequences?.length,
    'rehearsals/connection': rehearsals?.connection,
    ...Object.fromEntries(
      (plan.cutover?.smoke ?? []).map(({ role }, i) => [`cutover/smoke/${i}/role`, role]),
    ),
  };
  return [
    ...(loadOnly || !isFileSource(plan.source)
      ? []
      : [planFinding('error', '/target/kind', 'deliver.loadOnly', {})]),
    ...(staging ? [] : [planFinding('error', '/target/kind', 'deliver.staging', {})]),
    ...Object.entries(unsupported).flatMap(([path, value]) =>
      value
        ? planFinding('error', `/${path}`, 'deliver.unsupported', { setting: path.replaceAll('/', '.') })
        : [],
    ),
  ];
};

export const repeatedFindings = (repeated: DeliveryFacts['repeated']): Finding[] =>
  repeated.map(({ isOther, ...params }) =>
    planFinding('error', '/target', isOther ? 'load.otherRows' : 'deliver.repeated', params, 'not-empty'),
  );

const cutoverFindings = ({ cutover, isSource }: DeliveryFacts): Finding[] =>
  cutover
    ? [
        ...cutover.keyless.map((table) => planFinding('error', '/target', 'deliver.keyless', { table })),
        ...cutover.switchedBy.map((no) => planFinding('error', '/target', 'deliver.inService', { no })),
        ...(cutover.trustsTriggers ? [] : [planFinding('error', '/target/connection', 'deliver.trust', {})]),
        ...(isSource ? [planFinding('error', '/target/connection', 'deliver.isSource', {})] : []),
      ]
    : [];

export const deliveryFindings = (plan: Plan, { delivery }: PlanFacts): Finding[] =>
  plan.target.kind === 'mysql'
    ? [
        ...deliverySettingFindings(plan),
        planFinding('warning', '/target', plan.loadOnly ? 'deliver.stopped' : 'deliver.fenced', {}, 'notice'),
        ...(delivery
          ? [...hazardFindings(delivery), ...cutoverFindings(delivery)]
          : [planFinding('warning', '/target', 'deliver.unchecked', {})]),
        ...repeatedFindings(delivery?.repeated ?? []),
      ]
    : [];
