/** Go or no-go, and what became of it: signatures, countdown, freeze, flip, the window for the way back. */
import { Alert, Anchor, Badge, Group, Stack, Text } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { durationWords, sayDuration } from '../../parts/duration.ts';
import { Facts } from '../../parts/facts.tsx';
import { Instant } from '../../parts/instant.tsx';
import { useNow } from '../../parts/now.ts';
import { useNumber } from '../../parts/number.ts';
import { useWords } from '../../words/lang.tsx';
import { useNames } from '../../words/names.ts';
import { words } from '../../words/words.ts';
import { useNameOf } from '../register/directory.ts';
import type { Run } from './queries.ts';

const said = words({
  approvals: ['审批', 'Approvals'],
  none: ['尚未发起审批。', 'Nothing was asked for yet.'],
  called: ['下达切换', 'Cut-over called'],
  freezesIn: [
    (time: string) => `${time} 后冻结旧系统`,
    (time: string) => `The old system is frozen in ${time}`,
  ],
  frozen: [
    (time: string) => `旧系统已冻结；最迟 ${time} 后恢复服务`,
    (time: string) => `The old system stands still; it is back in service within ${time}`,
  ],
  flipped: ['新系统投入使用', 'New system in service'],
  downtime: ['停机时间', 'Downtime'],
  backedOut: ['已撤回', 'Backed out'],
  carried: ['已写回旧系统的行', 'Rows carried back into the old system'],
  until: ['可无损回退至', 'Way back without loss until'],
  lag: ['增量同步延迟', 'Changes lag behind by'],
  kind: ['方案类型', 'Plan type'],
  loadOnly: ['仅载入，不割接', 'Load only, no cutover'],
  slot: ['复制槽积压 WAL / 上限', 'Replication slot: WAL / limit'],
  slotLost: ['已达上限并删除，需全量比对', 'Dropped at its limit; a full comparison follows'],
  author: ['方案作者', 'Author of the plan'],
  plan: ['方案版本', 'Version of the plan'],
  site: ['站点', 'Site'],
});

const approvalColor = (state: Run['approvals'][number]['state']): string =>
  state === 'approved' || state === 'executing' ? 'teal' : state === 'pending' ? 'orange' : 'gray';

/** The two instants that everybody watches; nothing before and after them. */
const Countdown = ({ cutover }: { cutover: NonNullable<Run['cutover']> }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const now = useNow(1_000);
  const { freezeAt, frozenAt, deadlineAt, downtimeMs } = cutover;
  if (downtimeMs !== undefined) return null;
  const isFrozen = frozenAt !== undefined && deadlineAt !== undefined;
  const leftMs = Math.max(0, Date.parse(isFrozen ? deadlineAt : freezeAt) - now);
  return (
    <Alert color={isFrozen ? 'red' : 'orange'} role="timer">
      <Text fw={700}>{(isFrozen ? w.frozen : w.freezesIn)(sayDuration(leftMs, time))}</Text>
    </Alert>
  );
};

export const CutoverCard = ({ run }: { run: Run }) => {
  const w = useWords(said);
  const time = useWords(durationWords);
  const nameOf = useNames();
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
          {w.none}
        </Text>
      ) : (
        approvals.map(({ no, gate, state }) => (
          <Group key={no} gap="xs">
            <Text size="sm">{nameOf('gate', gate)}</Text>
            <Anchor component={Link} to={`/approvals/${no}`} size="sm">
              {no}
            </Anchor>
            <Badge size="sm" variant="light" color={approvalColor(state)} tt="none">
              {nameOf('approval', state)}
            </Badge>
          </Group>
        ))
      )}
      <Facts
        rows={[
          [w.site, `${entryName('customers', run.customer)} · ${entryName('sites', run.site)}`],
          [w.author, run.author.name],
          [w.plan, `v${run.planVersion} · ${run.planHash.slice(0, 12)}`],
          [w.lag, delta?.lagMs === undefined || delta.stoppedAt ? undefined : sayDuration(delta.lagMs, time)],
          [w.kind, run.terms.loadOnly && w.loadOnly],
          [
            w.slot,
            slot?.lost
              ? w.slotLost
              : slot?.limitBytes === undefined
                ? undefined
                : `${inMb(slot.retainedBytes)} / ${inMb(slot.limitBytes)} MB`,
          ],
          [w.called, cutover && <Instant key="called" at={cutover.calledAt} />],
          [w.flipped, cutover?.flippedAt && <Instant key="flipped" at={cutover.flippedAt} />],
          [w.downtime, cutover?.downtimeMs === undefined ? undefined : sayDuration(cutover.downtimeMs, time)],
          [w.backedOut, cutover?.backOut?.reason],
          [w.until, reverse && <Instant key="until" at={reverse.until} />],
          [w.carried, reverse && digits(reverse.carried)],
        ]}
      />
    </Stack>
  );
};
