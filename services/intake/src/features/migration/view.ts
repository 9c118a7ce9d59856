/** A run as HTTP shows it. */
import { nextCommands } from '@perennial/definitions/migration/contract';
import { may } from '@perennial/domain/access/policy';
import type { Procedure } from '@perennial/domain/access/rules';
import { isoIn } from '@perennial/domain/calendar/iso';
import type { MigrationCommandName } from '@perennial/domain/migration/run/commands/rules';
import type { MigrationRecord } from '@perennial/domain/migration/run/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Urls } from '../../deps.ts';

/** Where the vendor is at home; instants carry their offset. */
const iso = isoIn('Asia/Shanghai');

/** Durations and counts have other names. */
const isInstant = (name: string): boolean =>
  /(At|Since|Until)$|^(at|since|until|from|to|nextDeadline)$/.test(name);

type InstantName =
  | `${string}${'At' | 'Since' | 'Until'}`
  | 'at'
  | 'since'
  | 'until'
  | 'from'
  | 'to'
  | 'nextDeadline';
type Dated<T> = T extends number ? string : WithInstants<T>;
/** A shape of a run as it looks from outside. */
export type WithInstants<T> = T extends readonly (infer E)[]
  ? WithInstants<E>[]
  : T extends object
    ? { [K in keyof T]: K extends InstantName ? Dated<T[K]> : WithInstants<T[K]> }
    : T;

/** The same value with every instant as ISO-8601; by the names that the shapes of a run give them. */
export const withInstants = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(withInstants);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name,
      typeof inner === 'number' && isInstant(name) ? iso(inner) : withInstants(inner),
    ]),
  );
};

export const linksOf = ({ no, workflow }: MigrationRecord, { self, temporalUi, namespace }: Urls) => {
  const run = `${self}/v1/migrations/${no}`;
  return {
    self: run,
    progress: `${run}/progress`,
    quarantine: `${run}/quarantine`,
    report: `${run}/report`,
    ...(temporalUi
      ? { temporal: `${temporalUi}/namespaces/${namespace}/workflows/${encodeURIComponent(workflow.id)}` }
      : {}),
  };
};

export const procedureOf = (name: MigrationCommandName): Procedure => {
  if (name === 'accept-risk') return 'migration.accept-risk';
  return name === 'edit-plan' ? 'migration.plan' : 'migration.operate';
};

/** `next`: commands the run would take from this caller now. */
export type RunView = WithInstants<Omit<MigrationRecord, 'workflow' | 'tenant'>> & {
  next: MigrationCommandName[];
  links: ReturnType<typeof linksOf>;
};

export const runView = (record: MigrationRecord, urls: Urls, scope: Scope): RunView => {
  const { workflow: _, tenant: __, ...shown } = record;
  const next = nextCommands(record, scope.actor).filter((name) => may(scope, procedureOf(name)));
  return { ...Object(withInstants(shown)), next, links: linksOf(record, urls) };
};
