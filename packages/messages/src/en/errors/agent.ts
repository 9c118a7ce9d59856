export const agent = {
  'agent.registeredElsewhere':
    'Agent {id} is registered for site {site}. Revoke it first, or use another ID.',
  'agent.notActive': 'Site {site} has no active agent {agent}.',
  'agent.unsigned': 'It is not signed with the key that the agent was registered with.',
  'agent.stale': 'Its timestamp is too old or in the future. Set the clock of the agent, or send it again.',
  'agent.replayed': 'It was already received.',
  'agent.revoked': 'The agent was revoked. Register it again.',
  'agent.tooOld':
    'Site agent {id} is older than 0.3.0. Install the current perennial-site-agent at the site.',
  'agent.notPlanned': 'It is not part of the plan.',
  'agent.unknown': 'The agent does not exist.',
  'agent.messageRefused': 'The message is {reason}. {why}',
  'agent.notFound': 'Agent {id} does not exist.',
  'agent.databaseAddress':
    'must be a host and a port, optionally with a PostgreSQL database, such as 10.0.0.5:5432/erp',
} as const;
