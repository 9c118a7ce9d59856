export const site = {
  'site.busy': 'Upgrade {upgrade} is running at {site} and must end there first.',
  'site.overran':
    'The site was rolled back {count} times because its window closed. It needs longer windows.',
  'site.wouldOverrun': 'The step "{step}" would not end within the window.',
  'site.rollbackRehearsed': 'The rollback is part of the rehearsal.',
  'site.noWindow': 'No window in the next year is {duration} long. Extend one, or agree on longer windows.',
  'site.workflowLost': 'Its workflow was lost in the stage {siteStage}. Roll the site back, or retry.',
  'site.undecided': 'Nobody decided in time. {why}',
} as const;
