/** A site's history of changes. It is read from the records that made them, so it also covers those of earlier releases. */

import { offlineStages } from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteChange } from '@perennial/domain/desk/ticket/context/rules';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import { notRefiled } from '../../desk/ticket/readers.ts';

/** `before` is included. `module` leaves out the changes of other modules. */
export type HistoryQuery = { before: number; limit: number; module?: string | undefined };

export type Place = { tenant: string; site: string };

/** The latest start or end of the listed stages or phases. */
const lastInstant = (list: string, field: string, names: readonly string[]): mongo.Document => ({
  $max: {
    $map: {
      input: { $filter: { input: list, cond: { $in: [`$$this.${field}`, names] } } },
      in: { $ifNull: ['$$this.endedAt', '$$this.startedAt'] },
    },
  },
});

const registered = (place: Place): mongo.Document[] => [
  { $match: { ...place, register: 'changes' } },
  {
    $replaceWith: {
      kind: 'change',
      no: '$id',
      what: '$row.what',
      module: '$row.module',
      // The stored text has any offset, so it does not sort by time.
      at: { $toDouble: { $toDate: '$row.at' } },
    },
  },
];

const fixes = (place: Place, { before, limit, module }: HistoryQuery): mongo.Document[] => [
  {
    $match: {
      ...place,
      ...(module && { module }),
      ...notRefiled,
      'record.fix.appliedAt': { $exists: true, $lte: before },
      'record.changeRecord.noChange': { $exists: false },
      // A fix that failed a check has been rolled back, unless that is still pending.
      $or: [
        { 'record.fix.checks.result': { $ne: 'fail' } },
        { state: 'verifying' },
        { 'record.hold.from': 'verifying' },
      ],
    },
  },
  { $sort: { 'record.fix.appliedAt': -1 } },
  { $limit: limit },
  {
    $replaceWith: {
      kind: 'fix',
      no: '$record.no',
      what: { $ifNull: ['$record.changeRecord.what', '$record.fix.summary'] },
      module: '$module',
      at: '$record.fix.appliedAt',
    },
  },
];

/** Only rehearsals and upgrades in progress: the others are in the register. */
const upgrades = (place: Place): mongo.Document[] => [
  { $match: { ...place, $or: [{ 'record.outcome': { $exists: false } }, { wave: 0 }] } },
  {
    $replaceWith: {
      kind: 'upgrade',
      no: '$upgrade',
      what: { $concat: ['$record.from', ' → ', '$record.to'] },
      at: lastInstant('$record.stages', 'stage', offlineStages),
    },
  },
];

const migrations = (place: Place): mongo.Document[] => [
  { $match: place },
  {
    $replaceWith: {
      kind: 'migration',
      no: '$record.no',
      what: '$record.title',
      at: {
        $max: [
          lastInstant('$record.phases', 'phase', ['load']),
          '$record.cutover.flippedAt',
          '$record.rollback.endedAt',
        ],
      },
    },
  },
];

/** A pipeline on the registers. Newest first. */
export const historyPipeline = (rows: Collections, place: Place, query: HistoryQuery): mongo.Document[] => {
  const { before, limit, module } = query;
  return [
    ...registered(place),
    { $unionWith: { coll: rows.tickets.collectionName, pipeline: fixes(place, query) } },
    { $unionWith: { coll: rows.archive.collectionName, pipeline: fixes(place, query) } },
    { $unionWith: { coll: rows.siteUpgrades.collectionName, pipeline: upgrades(place) } },
    { $unionWith: { coll: rows.migrations.collectionName, pipeline: migrations(place) } },
    { $match: { at: { $lte: before }, ...(module && { module: { $in: [module, null] } }) } },
    { $sort: { at: -1, no: -1 } },
    { $limit: limit },
  ];
};

export const readSiteHistory = (
  rows: Collections,
  place: Place,
  query: HistoryQuery,
): Promise<SiteChange[]> =>
  rows.registers.aggregate<SiteChange>(historyPipeline(rows, place, query)).toArray();
