export const smoke = {
  'smoke.noRows': 'Smoke check "{id}" failed: `{sql}` returned no rows.',
  'smoke.noRows.remedy':
    'Correct cutover.smoke with `perennial migrate edit-plan`; the loaded rows are kept.',
  'smoke.noRowsAsRole': 'Smoke check "{id}" failed: `{sql}` returned no rows for role {role}.',
  'smoke.noRowsAsRole.remedy':
    'Correct cutover.smoke with `perennial migrate edit-plan`; the loaded rows are kept.',
  'smoke.error': 'Smoke check "{id}" failed with a database error: {reason}.',
  'smoke.error.remedy':
    'Fix the target and retry, or correct cutover.smoke with `perennial migrate edit-plan`; the loaded rows are kept.',
  'smoke.notRehearsed':
    'Smoke check "{id}" reads the real tables through a function, so it is first run after the load.',
  'smoke.afterDelivery':
    'Smoke check "{id}" has no error. Its rows are first checked after the delivery into MySQL.',
  'smoke.rows': 'Rows returned ({by}): {rows}.',
  'smoke.asMigrationUser': 'as the migration user',
  'smoke.asRole': 'as the role {name}',
} as const;
