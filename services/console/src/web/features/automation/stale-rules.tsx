import { Alert } from '@mantine/core';
import { staleRules } from '@perennial/domain/ticket-rule/match';
import { automationPages } from '@perennial/features/automation/messages';
import { useQuery } from '@tanstack/react-query';
import { useMessages } from '../../i18n/hooks.ts';
import { requestTypesQuery, rulesQuery } from './queries.ts';

export const StaleRules = () => {
  const s = useMessages(automationPages);
  const { data: rules } = useQuery(rulesQuery);
  const { data: types } = useQuery(requestTypesQuery);
  if (!rules || !types) return null;
  return staleRules(rules, types).map((stale) => (
    <Alert key={stale.rule} color="orange">
      {s('rule.stale', stale)}
    </Alert>
  ));
};
