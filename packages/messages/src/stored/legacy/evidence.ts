/** Parts of evidence, which are joined in any number. */
const sentences: readonly (readonly [RegExp, string])[] = [
  [
    /read (\d+) = written (\d+) \+ held back (\d+) \+ merged (\d+); the target has (\d+)/g,
    '读取 $1 = 写入 $2 + 隔离 $3 + 合并 $4；目标库有 $5 行',
  ],
  [/(\d+) rows of (\S+?)(?=,| agree)/g, '$2 的 $1 行'],
  [/(\d+) checksums over (.+) agree/g, '$1 个校验和一致，覆盖 $2'],
  [
    /(\d+) rows were written since the table was verified whole, and were read again/g,
    '整表验证之后写入的 $1 行已重新读取',
  ],
  [/no checksum differs/g, '没有校验和不同'],
  [/(\d+) of (\d+) checksums of (\S+?)( differ)?(?=;|,|$)/g, '$3 的 $2 个校验和中有 $1 个不同'],
  [/the source has (\d+) rows(?: now)?, (\d+) were read/g, '源库有 $1 行，已读取 $2 行'],
  [/every checksum agrees/g, '全部校验和一致'],
  [
    /every row is as the source has it now, but not as it was copied: load the table again/g,
    '每一行都与源库现状一致，但与复制时不同：请重新载入该表',
  ],
  [
    /where (.+) has changed, update the rows of (\S+) it concerns, if only to what they are/g,
    '如 $1 已有改动，请更新 $2 中相关的行（可原值更新）',
  ],
  [/no row breaks it/g, '没有违反的行'],
  [/broken by more than (\d+) rows/g, '超过 $1 行违反'],
  [/broken by (\d+) rows/g, '$1 行违反'],
  [/(\d+) rows are the same on both sides/g, '两侧 $1 行相同'],
  [
    /(\d+) rows before, (\d+) after; (\d+) before only, (\d+) after only/g,
    '迁移前 $1 行，迁移后 $2 行；仅前者有 $3 行，仅后者有 $4 行',
  ],
  [/every row that was held back is settled/g, '隔离的行均已处理'],
  [/(\d+) changed in (\S+?)(?=,|$)/g, '$2 有 $1 处不同'],
  [/(\d+) missing in (\S+?)(?=,|$)/g, '$2 缺少 $1 行'],
  [/(\d+) (?:extra|added) in (\S+?)(?=,|$)/g, '$2 多出 $1 行'],
  [/as the plan's own user: (\d+) rows/g, '以方案自身的用户查询到 $1 行'],
  [/as the plan's own user: no row/g, '以方案自身的用户未查询到任何行'],
  [/as (\S+): (\d+) rows/g, '以角色 $1 查询到 $2 行'],
  [/(\d+) by ([\w.-]+)/g, '$2 $1 行'],
  [/as (\S+): no row/g, '以角色 $1 未查询到任何行'],
];

export const replaceEvidence = (evidence: string): string =>
  sentences.reduce((text, [pattern, words]) => text.replace(pattern, words), evidence);
