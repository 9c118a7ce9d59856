/** The replication slot holds the source's WAL whatever the run is doing, so it is measured even during a pause. */
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Draft } from './draft.ts';

const everyMs = 60_000;
/** A history cannot continue as new while a verification runs, which may take hours. */
const whileVerifyingMs = 10 * 60_000;

export const nextSlotCheckAt = ({
  delta,
  phase,
  outcome,
  abort,
  pausedAt,
}: MigrationRecord): number | undefined => {
  if (!delta?.slot || delta.stoppedAt !== undefined || outcome !== undefined || abort) return undefined;
  if (phase === 'cut-over' || phase === 'smoke') return undefined;
  const isVerifying = (phase === 'verify' || phase === 'delta') && pausedAt === undefined;
  return delta.slot.checkedAt + (isVerifying ? whileVerifyingMs : everyMs);
};

const inMb = (bytes: number): number => Math.round(bytes / 2 ** 20);

/** `counts`: undefined where the slot could not be measured; it is tried again at the next interval. */
export const handleSlot = ({ state, now, emit }: Draft, counts: Record<string, number> | undefined): void => {
  const { delta } = state.record;
  if (!delta?.slot) return;
  const before = delta.slot;
  if (!counts) {
    before.checkedAt = now;
    return;
  }
  const { retainedBytes = 0, limitBytes = 0 } = counts;
  const lost = counts.lost === 1;
  const warned = before.warned === true || (limitBytes > 0 && retainedBytes >= limitBytes / 2);
  delta.slot = { checkedAt: now, retainedBytes, limitBytes, lost, warned };
  const data = { retainedMb: inMb(retainedBytes), limitMb: inMb(limitBytes) };
  if (lost && !before.lost) emit({ kind: 'slot-lost', data });
  else if (warned && !before.warned) emit({ kind: 'slot-growing', data });
  else if (lost !== before.lost || data.retainedMb !== inMb(before.retainedBytes ?? 0)) state.unshown = true;
};
