/**
 * Names of states, phases, roles and other enum values, keyed by `group.id`. Labels take no parameters and need no
 * formatter, so workflow code may import this module.
 */

import { approval as approvalEn } from './en/labels/approval.ts';
import { contract as contractEn } from './en/labels/contract.ts';
import { migration as migrationEn } from './en/labels/migration.ts';
import { run as runEn } from './en/labels/run.ts';
import { ticket as ticketEn } from './en/labels/ticket.ts';
import { upgrade as upgradeEn } from './en/labels/upgrade.ts';
import type { Locale } from './translate.ts';
import { approval as approvalZh } from './zh-CN/labels/approval.ts';
import { contract as contractZh } from './zh-CN/labels/contract.ts';
import { migration as migrationZh } from './zh-CN/labels/migration.ts';
import { run as runZh } from './zh-CN/labels/run.ts';
import { ticket as ticketZh } from './zh-CN/labels/ticket.ts';
import { upgrade as upgradeZh } from './zh-CN/labels/upgrade.ts';

const en = { ...ticketEn, ...contractEn, ...approvalEn, ...runEn, ...migrationEn, ...upgradeEn };
const zhCN = { ...ticketZh, ...contractZh, ...approvalZh, ...runZh, ...migrationZh, ...upgradeZh };

/** To be merged into a catalogue, so that its `t` also names enum values. */
export const labels = { en, 'zh-CN': zhCN };

const catalogues: Record<Locale, Readonly<Record<string, string>>> = labels;

type Code = keyof typeof en;
type GroupOf<C> = C extends `${infer Group}.${string}` ? Group : never;
type IdOf<C, Group extends string> = C extends `${Group}.${infer Id}` ? Id : never;

export type LabelGroup = GroupOf<Code>;
export type LabelId<Group extends LabelGroup> = IdOf<Code, Group>;

/** For open sets, such as a contract's own clocks: an id without a label is returned unchanged. */
export const labelOrId = (locale: Locale, group: LabelGroup, id: string): string =>
  catalogues[locale][`${group}.${id}`] ?? id;

/** For enums: a value without a label is a compile error. */
export const label: <Group extends LabelGroup>(locale: Locale, group: Group, id: LabelId<Group>) => string =
  labelOrId;
