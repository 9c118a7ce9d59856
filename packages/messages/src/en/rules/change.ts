export const change = {
  'change.wrongState': 'The current state of the change does not allow this step.',
  'change.checksMissing': 'The function, data and regression checks must all pass first.',
  'change.checkFailed':
    'A check has failed. Roll the change back, or record a passing check of the same kind.',
  'change.executorVerifies': 'The person who implemented the change cannot verify it.',
} as const;
