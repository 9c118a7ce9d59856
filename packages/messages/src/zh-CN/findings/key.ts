import type { key as en } from '../../en/findings/key.ts';
import type { Translation } from '../../translate.ts';

export const key = {
  'key.none': '该表没有主键',
  'key.notUnique': '没有唯一键约束，“{table}”中可能有多行的 {columns} 相同。',
  'key.neededBy': '`{field}` 需要键，但“{table}”的行没有键。',
  'key.sharedTarget': '“{table}”同时接收来自“{from}”的行，没有键则无法区分。',
  'key.keyless': '“{table}”的行没有键：重复行会全部保留，并在停写期间比较整张表。',
  'key.noPrimaryKey': '“{table}”没有主键，只能整表读取，每次中断后都要从头开始。',
  'key.nullable': '{columns} 为 NULL 的行无法按键排序。',
  'key.collision': '“{from}”的不同行在“{to}”中可能得到相同的 {columns}，后写入的行将被隔离。',
  'key.nullableUpsert': '{columns} 为 NULL 的行无法再次匹配。',
  'key.noUniqueIndex': '“{table}”没有恰好包含（{columns}）的唯一索引。',
  'key.noTargetKey': '“{table}”没有主键，无法匹配其中的行。',
  'key.unmapped': '方案未映射键列 {columns}。',
  'key.identity': '“{table}”的 {columns} 始终自动生成，之后发生变更的行无法保留原值。',
  'key.deferrable': '“{table}”的键（{columns}）为 DEFERRABLE，不能用于匹配行。',
  'key.joinNotUnique': '（{on}）上没有唯一键，“{table}”中可能有多行对应“{from}”的同一行。',
  'key.joinQuarantined': '{why}这些行将被隔离。',
  'key.missing': '该表没有主键。',
  'key.splitUnmatched': '“{table}”的行无法再次匹配。{why}',
} satisfies Translation<typeof en>;
