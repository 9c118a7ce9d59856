/** What has to be signed before the same request takes effect; by asking for it, it was put before its signers. */
import { Anchor, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { Problem } from '../../api/http.ts';
import { useWords } from '../../words/lang.tsx';
import { words } from '../../words/words.ts';

const said = words({
  needed: ['需先签署：', 'To be signed first:'],
  again: ['签署后，请再次执行同一操作。', 'Once it is signed, do exactly the same again.'],
});

/** Numbers of the approvals; none where something else went wrong. */
export const approvalsNeeded = (error: Error | null): readonly string[] =>
  error instanceof Problem && error.code === 'approval.needed' ? (error.body.missing ?? []) : [];

export const ApprovalNeeded = ({ numbers }: { numbers: readonly string[] }) => {
  const w = useWords(said);
  return (
    <Text size="sm" role="status">
      {w.needed}{' '}
      {numbers.map((no) => (
        <Anchor key={no} component={Link} to={`/approvals/${no}`} size="sm">
          {no}
        </Anchor>
      ))}{' '}
      {w.again}
    </Text>
  );
};
