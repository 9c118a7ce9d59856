/** What a signature commits to, in the reader's language. */

import { Blockquote, Box, List, Stack, Text } from '@mantine/core';
import { requestIn, type Summarized, summaryFacts } from '@perennial/compose/summary/read';
import { useLocale } from '../../i18n/hooks.ts';

type Props = { of: Summarized };

export const Request = ({ of }: Props) => (
  <Blockquote
    p="sm"
    radius="sm"
    fw={500}
    translate="no"
    style={{ whiteSpace: 'pre-line', overflowWrap: 'anywhere' }}
  >
    {requestIn(of, useLocale())}
  </Blockquote>
);

export const SummaryFacts = ({ of }: Props) => {
  const facts = summaryFacts(of, useLocale());
  if (facts.length === 0) return null;
  return (
    <Stack component="dl" gap="xs" m={0}>
      {facts.map(({ label, lines }) => (
        <div key={label}>
          <Text component="dt" size="sm" fw={600}>
            {label}
          </Text>
          <Box component="dd" m={0} fz="sm" lh="sm" translate="no" style={{ overflowWrap: 'anywhere' }}>
            {lines.length === 1 ? (
              lines
            ) : (
              <List size="sm">
                {[...lines.entries()].map(([position, line]) => (
                  <List.Item key={position}>{line}</List.Item>
                ))}
              </List>
            )}
          </Box>
        </div>
      ))}
    </Stack>
  );
};
