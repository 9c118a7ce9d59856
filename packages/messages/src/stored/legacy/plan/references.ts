/** What refers to what. Written as `plan-check.ts` says. */
export const references: readonly (readonly [english: string, chinese: string])[] = [
  ['foreign keys of the target go round in a circle: {}', '目标库的外键形成环路：{}'],
  [
    'drop one of these foreign keys for the load and add it again in the cut-over (NOT VALID, then VALIDATE)',
    '请在载入前去掉其中一个外键，切换时再加回（先 NOT VALID，再 VALIDATE）',
  ],
  [
    'rows of "{}" refer to "{}", which is empty and is not in the plan',
    '“{}”的行引用了“{}”，该表为空且不在方案中',
  ],
  [
    'rows of "{}" refer to "{}", which may be empty and is not in the plan',
    '“{}”的行引用了“{}”，该表可能为空且不在方案中',
  ],
  ['the target\'s user cannot take on the role "{}"', '目标库的用户无法切换为角色“{}”'],
  [
    'CREATE ROLE "{}" where there is none, and GRANT "{}" to that user',
    '没有该角色时请 CREATE ROLE "{}"，并将 "{}" GRANT 给该用户',
  ],
  ['fill "{}" first, or add it to the plan', '请先填充“{}”，或把它加入方案'],
];
