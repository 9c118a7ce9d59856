/** What has to be signed before the same request takes effect; by asking for it, it was put before its signers. */

import { Anchor, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { problemOf } from '../api/client.ts';
import { useT } from '../i18n/hooks.ts';

/** Numbers of the approvals; none where something else went wrong. */
export const approvalsNeeded = (error: Error | null): readonly string[] => {
  const problem = problemOf(error);
  return problem?.code === 'approval.needed' ? (problem.missing ?? []) : [];
};

export const ApprovalNeeded = ({ numbers }: { numbers: readonly string[] }) => {
  const t = useT();
  return (
    <Text size="sm" role="status">
      {t('approval.needed')}{' '}
      {numbers.map((no) => (
        <Anchor key={no} component={Link} to={`/approvals/${no}`} size="sm">
          {no}
        </Anchor>
      ))}{' '}
      {t('approval.neededHint')}
    </Text>
  );
};
