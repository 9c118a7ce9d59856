export const article = {
  'submitted.subject': '[{no}] Review requested: {title}',
  'submitted.body':
    'Article {no} is ready for review. Publish or return it under Knowledge base in the console.\n',
  'returned.subject': '[{no}] Returned: {title}',
  'returned.body': 'The reviewer returned article {no} with this comment:\n\n{reason}\n',
  'due.subject': '[{no}] Review due: {title}',
  'due.body':
    'Article {no} was due for review on {date}. Update it, or confirm that it is still right. You will be reminded every week until then.\n',
  'flagged.subject': '[{no}] Check after a release: {title}',
  'flagged.body':
    'Release {releases} changed a module of article {no}. Update the article, or confirm that it is still right. You will be reminded every week until then.\n',
} as const;
