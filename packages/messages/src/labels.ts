/**
 * Names of states, phases, roles and other enum values, keyed by `group.id`. Labels take no parameters and need no
 * formatter, so workflow code may import this module.
 */

import { labels as en } from './en/labels/index.ts';
import type { Locale } from './translate.ts';
import { labels as zhCN } from './zh-CN/labels/index.ts';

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
