export const release = {
  'release.cycle':
    'These releases depend on each other, so none can be installed first: {cycle}. Widen a version range, or remove a dependency.',
  'release.immutable': 'Release {id} is {state} and its content cannot change. Use a new version number.',
  'release.draftNotWithdrawn':
    'Release {id} is a draft and cannot be installed, so there is nothing to withdraw.',
} as const;
