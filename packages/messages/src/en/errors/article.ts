export const article = {
  'article.notFound': 'Article {no} does not exist.',
  'article.notPublished': 'Article {no} is not published.',
  'article.notAnImage': 'Attachment {sha256} is not an uploaded PNG, JPEG, GIF or WebP image.',
  'article.tooManyImages': 'An article can have at most {max} images.',
  'article.reviewInPast': 'The review date must be after today.',
  'article.ticketNotSolved': 'Ticket {no} is not solved yet. Resolve it before you make an article of it.',
  'article.personalDetails':
    'Every customer could see {count, plural, one {# personal detail or ticket screenshot} other {# personal details or ticket screenshots}} in this article. Remove them, or check them and publish with acceptFindings.',
  'problem.article.personalDetails': 'The article contains personal details',

  'revision.illegalStep':
    'The step {revisionStep} is not possible now: revision {number} is in the state {revisionState}.',
  'revision.ownWork': 'You edited this revision last, so somebody else must review and publish it.',
  'revision.conflict': '{no} has changed since you opened it. Read the current version, then try again.',
  'problem.revision.illegalStep': 'The revision’s state does not allow this step',
  'problem.revision.ownWork': 'Authors cannot review their own work',
  'problem.revision.conflict': 'The record has changed',
} as const;
