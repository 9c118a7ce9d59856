/** Links to the approvals that a rejected request has opened. The request succeeds once they are signed. */

import { Anchor, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { problemOf } from '../api/client.ts';
import { useT } from '../i18n/hooks.ts';

/** Returns the approval numbers, or none for any other error. */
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
        <Anchor key={no} component={Link} to={`/approvals/${no}`} size="sm" underline="always">
          {no}
        </Anchor>
      ))}{' '}
      {t('approval.neededHint')}
    </Text>
  );
};
