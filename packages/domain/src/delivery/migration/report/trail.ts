/** The run's own events, as the audit trail has them, read for the report. */

import { isObject } from '../../../input/is-object.ts';
import type { JsonValue, ReadEvent } from '../../../platform/audit/rules.ts';
import type { MigrationEventKind } from '../run/rules.ts';

export type RunEvent = {
  kind: string;
  /** Epoch ms. */
  at: number;
  by: string;
  isPerson: boolean;
  reason?: string;
  text: (name: string) => string | undefined;
  number: (name: string) => number | undefined;
};

const dataOf = ({ changes }: ReadEvent): { [key: string]: JsonValue } => {
  const data = changes[0]?.new;
  return isObject(data) ? data : {};
};

export const runEventOf = (event: ReadEvent): RunEvent => {
  const data = dataOf(event);
  const { actor, reason } = event;
  return {
    kind: event.action.replace(/^migration\./, ''),
    at: Date.parse(event.at),
    by: actor.id,
    isPerson: actor.kind === 'person' || actor.kind === 'customer',
    ...(typeof reason === 'string' ? { reason } : {}),
    text: (name) => (typeof data[name] === 'string' ? data[name] : undefined),
    number: (name) => (typeof data[name] === 'number' ? data[name] : undefined),
  };
};

export const isKind = (...kinds: MigrationEventKind[]): ((told: RunEvent) => boolean) => {
  const wanted: readonly string[] = kinds;
  return ({ kind }) => wanted.includes(kind);
};
