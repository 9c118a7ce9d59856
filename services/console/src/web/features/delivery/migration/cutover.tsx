/** The approvals, countdown and results of the cutover. */

import { Alert, Anchor, Badge, Group, Stack, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useNameOf } from '../../../api/directory.ts';
import { useExplain } from '../../../i18n/explain.ts';
import { useT } from '../../../i18n/hooks.ts';
import { useDuration } from '../../../parts/duration.ts';
import { Facts } from '../../../parts/facts.tsx';
import { Instant } from '../../../parts/instant.tsx';
import { useNow } from '../../../parts/now.ts';
import { useNumber } from '../../../parts/number.ts';
import type { MigrationDetail } from './queries.ts';

const approvalColor = (state: MigrationDetail['approvals'][number]['state']): string =>
  state === 'approved' || state === 'executing' ? 'teal' : state === 'pending' ? 'orange' : 'gray';

/** Counts down to the freeze, and then to its deadline. */
const Countdown = ({ cutover }: { cutover: NonNullable<MigrationDetail['cutover']> }) => {
  const t = useT();
  const duration = useDuration();
  const now = useNow(1_000);
  const { freezeAt, frozenAt, deadlineAt, downtimeMs } = cutover;
  if (downtimeMs !== undefined) return null;
  const isFrozen = frozenAt !== undefined && deadlineAt !== undefined;
  const leftMs = Math.max(0, Date.parse(isFrozen ? deadlineAt : freezeAt) - now);
  return (
    <Alert color={isFrozen ? 'red' : 'orange'} role="timer">
      <Text fw={700}>{t(isFrozen ? 'cutover.frozen' : 'cutover.freezesIn', { time: duration(leftMs) })}</Text>
    </Alert>
  );
};

export const CutoverCard = ({ run }: { run: MigrationDetail }) => {
  const explain = useExplain();
  const t = useT();
  const duration = useDuration();
  const digits = useNumber();
  const entryName = useNameOf();
  const { approvals, cutover, reverse, delta } = run;
  const slot = delta?.stoppedAt ? undefined : delta?.slot;
  const inMb = (bytes = 0): string => digits(Math.round(bytes / 2 ** 20));
  return (
    <Stack gap="sm">
      {cutover && run.outcome === undefined ? <Countdown cutover={cutover} /> : null}
      {approvals.length === 0 ? (
        <Text size="sm" c="dimmed">
          {t('cutover.noApprovals')}
        </Text>
      ) : (
        approvals.map(({ no, gate, state }) => (
          <Group key={no} gap="xs">
            <Text size="sm">{t(`gate.${gate}`)}</Text>
            <Anchor component={Link} to={`/approvals/${no}`} size="sm">
              {no}
            </Anchor>
            <Badge size="sm" variant="light" color={approvalColor(state)} tt="none">
              {t(`approvalState.${state}`)}
            </Badge>
          </Group>
        ))
      )}
      <Facts
        rows={[
          [t('common.site'), `${entryName('customers', run.customer)} · ${entryName('sites', run.site)}`],
          [t('cutover.author'), run.author.name],
          [t('cutover.planVersion'), `v${run.planVersion} · ${run.planHash.slice(0, 12)}`],
          [
            t('cutover.lag'),
            delta?.lagMs === undefined || delta.stoppedAt ? undefined : duration(delta.lagMs),
          ],
          [t('cutover.planType'), run.terms.loadOnly && t('cutover.loadOnly')],
          [
            t('cutover.slot'),
            slot?.lost
              ? t('cutover.slotLost')
              : slot?.limitBytes === undefined
                ? undefined
                : `${inMb(slot.retainedBytes)} / ${inMb(slot.limitBytes)} MB`,
          ],
          [t('cutover.requested'), cutover && <Instant key="called" at={cutover.calledAt} />],
          [t('cutover.live'), cutover?.flippedAt && <Instant key="flipped" at={cutover.flippedAt} />],
          [
            t('common.downtime'),
            cutover?.downtimeMs === undefined ? undefined : duration(cutover.downtimeMs),
          ],
          [t('cutover.backedOut'), cutover?.backOut && explain(cutover.backOut.reason)],
          [
            t('cutover.rollbackUntil'),
            reverse && !reverse.closedAt && !reverse.stoppedAt && <Instant key="until" at={reverse.until} />,
          ],
          [t('cutover.replicatedRows'), reverse && digits(reverse.carried)],
        ]}
      />
    </Stack>
  );
};
