export const article = {
  'revisionState.draft': 'Draft',
  'revisionState.in-review': 'In review',
  'revisionState.published': 'Published',
  'revisionState.superseded': 'Superseded',
  'revisionState.withdrawn': 'Withdrawn',
  'revisionState.discarded': 'Discarded',

  'revisionStep.submit': 'Submit for review',
  'revisionStep.publish': 'Publish',
  'revisionStep.return': 'Return to author',
  'revisionStep.discard': 'Discard draft',
  'revisionStep.withdraw': 'Withdraw',

  'articleSection.problem': 'Problem',
  'articleSection.workaround': 'Workaround',
  'articleSection.solution': 'Solution',
  'articleSection.prevention': 'Prevention',
} as const;
