/** The way back. Written as `plan-check.ts` says. */
export const wayBack: readonly (readonly [english: string, chinese: string])[] = [
  [
    'after the flip nothing is carried back: what is written in the new system is listed, by key',
    '切换后不回写：新系统中的写入只按键列出',
  ],
  ['use reverse-delta where going back is to lose no write', '若回退不得丢失写入，请使用 reverse-delta'],
  ['nothing can be written back to files', '无法回写到文件'],
  ['use truncate or restore: later writes are listed then', '请使用 truncate 或 restore：之后的写入会列出'],
  ['how long writes of the new system are carried back is not said', '没有说明新系统的写入回写多久'],
  ['give `reverseWindowMs`', '请填写 `reverseWindowMs`'],
  [
    'writes to "{}" cannot go back: nothing in it says which row of "{}" it was',
    '对“{}”的写入无法回写：其中没有说明对应“{}”的哪一行',
  ],
  ['writes to "{}" cannot go back', '对“{}”的写入无法回写'],
  ['map the key of "{}" to a column that is NOT NULL', '请把“{}”的键映射到 NOT NULL 的列'],
  [
    'say `back: listed`: its later writes are listed then, and carried over by hand',
    '请写 `back: listed`：之后的写入会列出，由人工补录',
  ],
  [
    'a change of "{}.{}" alone cannot go back, for nothing in "{}" stands for it: its row is held and listed',
    '仅“{}.{}”的变更无法回写，因为“{}”中没有与之对应的内容：该行会被保留并列出',
  ],
  [
    'name it, and the rest of the row goes back without it: irreversible: [{}]',
    '请列入 irreversible: [{}]，该行其余内容即可回写',
  ],
  ['rows of "{}" cannot be put together again', '“{}”的行无法重新合并'],
  ['"{}" does not hold the key of "{}"', '“{}”中没有“{}”的键'],
  ['the text they were has no column', '原文本没有对应的列'],
  [
    'rows that the new system adds to "{}" cannot go back: "{}" demands {}, and nothing says what',
    '新系统在“{}”中新增的行无法回写：“{}”要求填写 {}，但方案没有给出取值',
  ],
  [
    "say it: back: [{ to: {}, value: { constant: '' } }]",
    "请填写：back: [{ to: {}, value: { constant: '' } }]",
  ],
  [
    'the old system has no place for {}: what is written there stays in the new one',
    '旧系统没有 {} 的位置：写在那里的内容只留在新系统',
  ],
  [
    'name them in `irreversible`, so that whoever approves the plan reads it there',
    '请列入 `irreversible`，使审批人能够看到',
  ],
];
