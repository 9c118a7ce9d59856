export const reminder = {
  'subject': '[{id}] Overdue since {due}: {title}',
  'body':
    '{type} {id} was due on {due} and is still open. Its owner is {owner}.\n\n{title}\n\nYou will be reminded every week until it is closed or rescheduled. Update it in the console, or with: {command}\n',
} as const;
