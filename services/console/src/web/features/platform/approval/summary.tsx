/** What a signature commits to, in the reader's language. */

import { Blockquote, Box, List, Stack, Text } from '@mantine/core';
import { briefIn, requestIn, type Summarized, summaryFacts } from '@perennial/compose/summary/read';
import { summaryMessages } from '@perennial/messages/platform/summary';
import { useLocale, useMessages } from '../../../i18n/hooks.ts';
import { Fold } from '../../../parts/fold.tsx';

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

/** The main points with the sections folded, or the sections if the summary has no main points. */
export const Brief = ({ of }: Props) => {
  const s = useMessages(summaryMessages);
  const brief = briefIn(of, useLocale());
  if (!brief) return <SummaryFacts of={of} />;
  return (
    <>
      <List size="sm" spacing="xs" translate="no">
        {brief.map((line, i) => (
          <List.Item key={line} fw={i === 0 ? 600 : undefined}>
            {line}
          </List.Item>
        ))}
      </List>
      <Fold label={s('sections')}>
        <SummaryFacts of={of} />
      </Fold>
    </>
  );
};
