export const approval = {
  'approval.state.closed': 'The approval is already decided. Request a new one.',
} as const;
