export const unchecked = {
  'unchecked.capture': 'Could not check whether changes to the source can be captured.',
  'unchecked.replica': 'Could not check whether the source is a replica, whose triggers may miss changes.',
  'unchecked.targetRows': 'Could not check whether the target already has rows.',
  'unchecked.tableRows': 'Could not count the rows of "{name}" in the target.',
  'unchecked.tableRights': 'Could not check the privileges on "{name}" in the {side}.',
  'unchecked.rights': 'Could not check the privileges of the source and target users.',
  'unchecked.smokeRoles': 'Could not check the roles of the smoke checks.',
  'unchecked.disk':
    'The target needs about {needed}. Its free space was not measured, because that requires a superuser.',
  'unchecked.sourceLoad': 'Could not check whether the load of the source is visible.',
  'unchecked.lag': 'Could not check whether the lag of standbys is visible.',
} as const;
