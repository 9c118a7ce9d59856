export const agent = {
  'agent.registeredElsewhere':
    'Agent {id} is registered for site {site}. Revoke it first, or use another ID.',
  'agent.notActive': 'Site {site} has no active agent {agent}.',
} as const;
