export const plan = {
  'plan.badPattern': 'Not a valid RE2 pattern: {detail}',
  'plan.decimalQuoted': 'Write a decimal number in quotes, such as "0.001".',
  'plan.codesRequired': 'Give at least one code.',
  'plan.duplicate': 'The {what} "{name}" already appears at {path}/{index}. Keep one, or rename it.',
  'plan.builtInRule': '"{id}" is a built-in rule. Give your rule another ID.',
  'plan.ruleConflict': 'The rule "{id}" is defined differently at {path}. Give one of them another ID.',
  'plan.unknownReference': 'The plan has no {what} "{name}".',
  'plan.connection': 'Name the connection as secret:NAME or env:NAME. A plan must never contain credentials.',
  'plan.exclusionEmpty':
    'Name what is excluded: schemas, tables, columns, sequences, features or largeObjects.',
  'plan.tablesRequired': 'Map at least one table.',
  'plan.tooManyTables':
    'A migration takes at most {max} tables. Split the plan, and keep tables that reference each other together.',
  'plan.minSessions': 'Each lane needs two sessions on the source.',
  'plan.rateRequired': 'Give `rowsPerSecond` as the limit outside these hours.',
  'plan.targetColumn': 'Use the form table.column, with names of the target.',
  'plan.columnsRequired': 'Map at least one column.',
  'plan.backFormat': 'Use `listed`, or a list of source columns, each with `to` and `value`.',
  'plan.duplicateName': '"{name}" appears more than once. Rename one.',
  'plan.upgradeVersion': 'Set `version: 2`. No other version can begin an upgrade.',
  'plan.passFreeze':
    'Only an emergency upgrade can pass a change freeze. Remove this field, or set `risk: emergency`.',
  'plan.waveAfterRest':
    'The wave {path} takes all remaining sites, so none are left for this one. Put that wave last.',
  'plan.expectationRequired':
    'This field is required. Give `expect` with `equals`, `min` or `max`, or compare with a `baseline`.',
  'plan.sitePath': 'Use a path on the site, such as /health.',
  'plan.stepsRequired': 'Give at least one step that installs the release.',
  'plan.checksRequired': 'Give at least one health check.',
  'plan.wavesRequired': 'Give at least one wave.',
  'plan.reopenRequired': 'Give the step that lets users back in.',
  'plan.undoRequired': 'Give the step an `undo`, or give a snapshot whose `undo` restores it.',
  'plan.authorRequired': 'A plan needs an author. Sign in, or use a personal API key.',
  'plan.bodyFormat': 'Give the plan as an object, or as YAML or JSON text.',
} as const;
