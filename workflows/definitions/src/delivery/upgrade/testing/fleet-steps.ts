/** Stands in for the activities of a simulated upgrade. */

import type { WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import { waveTermsOf } from '@perennial/domain/delivery/upgrade/run/terms/of-plan';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { divide, type PlannedWave } from '@perennial/domain/delivery/upgrade/waves/rules';
import { paceOf, rolloutEnd, type WaveToTime } from '@perennial/domain/delivery/upgrade/waves/schedule';
import { always, minute } from '../../site-upgrade/testing/play.ts';
import { hasBegun } from '../draft.ts';
import { stepKey } from '../results.ts';
import type { ReducerEvent, StepAnswer, StepName } from '../state.ts';
import type { Options, World } from './fleet-world.ts';

export const fleetSteps = (
  world: World,
  { sites, step, noticeMs = 0 }: Options,
  dispatch: (what: ReducerEvent) => void,
) => {
  let planned: PlannedWave[] = [];
  const sitesOf = (wave: WaveRun): string[] =>
    planned.find(({ number }) => number === wave.number)?.sites ?? [];
  const toTime = (wave: WaveRun): WaveToTime => {
    const of = sitesOf(wave);
    return {
      ...wave,
      sites: sites.filter(({ id }) => of.includes(id)).map(({ schedule }) => schedule ?? always),
    };
  };

  const answerStep = (name: StepName, taken: ReadonlySet<string>): void => {
    const scripted = step?.(name);
    const key = stepKey(world.run, name);
    if (scripted instanceof Error) {
      dispatch({ type: 'failed', key, reason: scripted.message });
      return;
    }
    const answer: StepAnswer = { findings: [], ...scripted };
    if (name === 'planSites') {
      const begun = world.run.record.waves.filter(hasBegun);
      const left = begun.length === 0 ? sites : sites.filter(({ id }) => !taken.has(id));
      planned = [
        ...planned.filter(({ number }) => begun.some((w) => w.number === number)),
        ...divide(left, world.plan.waves, begun.length).waves,
      ];
      answer.waves = planned
        .slice(begun.length)
        .map((wave) => ({ ...waveTermsOf(world.plan, wave), sites: wave.sites.length }));
    }
    if (name === 'giveNotice') {
      const until = world.now + noticeMs;
      answer.until = until;
      const pace = paceOf(siteTermsOf(world.plan), 7 * minute);
      const ends = rolloutEnd(
        world.run.record.waves.filter((wave) => !hasBegun(wave)).map(toTime),
        until,
        pace,
      );
      answer.rolloutMs = Math.ceil(1.25 * (ends - until));
    }
    if (name === 'judgeRehearsal') answer.rehearsedMs = 7 * minute;
    dispatch({ type: 'answered', key, answer });
  };

  return { sitesOf, toTime, answerStep };
};
