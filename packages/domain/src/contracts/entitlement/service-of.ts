/** Which service of the contract each kind of work draws on. */
import { type ReleaseKind, releaseKinds } from '../../delivery/release/rules.ts';
import { type RequestKind, requestKinds, type TicketType, ticketTypes } from '../../desk/ticket/rules.ts';
import type { ServiceKey, WorkKind } from './rules.ts';

const byKind: Record<RequestKind, ServiceKey> = {
  customization: 'customization',
  interface: 'customization',
  report: 'reports',
  training: 'training',
  advice: 'consulting',
  upgrade: 'maintenance',
  inspection: 'operations',
  drill: 'security',
  migration: 'migration',
  compliance: 'compliance',
  improvement: 'improvement',
};

const byType: Record<TicketType, ServiceKey> = {
  incident: 'desk',
  request: 'desk',
  question: 'desk',
  alert: 'desk',
  change: 'change',
};

export const workKinds: readonly WorkKind[] = [...ticketTypes, ...requestKinds, ...releaseKinds, 'review'];

export type Work = { service: ServiceKey; kind: WorkKind };

/** A request counts as service desk work until its kind is known. */
export const ticketWork = (type: TicketType, kind?: RequestKind): Work =>
  type === 'request' && kind !== undefined
    ? { service: byKind[kind], kind }
    : { service: byType[type], kind: type };

export const migrationWork: Work = { service: 'migration', kind: 'migration' };
export const regulationWork: Work = { service: 'compliance', kind: 'regulation' };
export const reviewWork: Work = { service: 'security', kind: 'review' };
export const upgradeWork = (kind: ReleaseKind): Work => ({ service: 'maintenance', kind });

export const serviceOf = (type: TicketType, kind?: RequestKind): ServiceKey => ticketWork(type, kind).service;

const allWork: readonly Work[] = [
  ...ticketTypes.map((type) => ticketWork(type)),
  ...requestKinds.map((kind) => ticketWork('request', kind)),
  ...releaseKinds.map(upgradeWork),
  regulationWork,
  reviewWork,
];

export const kindsDrawingOn = (service: ServiceKey): WorkKind[] =>
  allWork.filter((work) => work.service === service).map(({ kind }) => kind);
