import { changeNoticeOf } from './change-notice/normalize.ts';
import { counterpartOf } from './counterpart/normalize.ts';
import { creditsOf } from './credit/normalize.ts';
import { either } from './duration/either.ts';
import { feeFormulaOf } from './fee-adjustment/normalize.ts';
import type { ContractFile } from './file/schema.ts';
import { levelOf } from './level/normalize.ts';
import { milliPctOf, paymentScheduleOf } from './payment/normalize.ts';
import { phaseOf } from './phase/normalize.ts';
import { type ContractDraft, mapLevels, serviceTerms } from './rules.ts';
import { servicesOf } from './service/normalize.ts';

/** The stored form of a file that has passed all checks; what was not written stays absent. */
export const contractOf = (file: ContractFile): ContractDraft => {
  const {
    sites,
    paymentSchedule,
    unentered: marked,
    tax,
    levels,
    phases,
    services,
    credits,
    feeAdjustment,
    counterparts,
    changeNotice,
    autoCloseAfter,
    autoCloseAfterMs,
    reopenWithin,
    reopenWithinMs,
    ...rest
  } = file;
  const closeMs = either(autoCloseAfter, autoCloseAfterMs);
  const reopenMs = either(reopenWithin, reopenWithinMs);
  if (closeMs === undefined || reopenMs === undefined) throw new TypeError('the contract was not checked');
  const unentered = serviceTerms.filter(
    (term) => marked?.includes(term) && !(term === 'services' && services),
  );
  return {
    ...rest,
    ...(unentered.length > 0 ? { unentered } : {}),
    ...(sites ? { sites: [...new Set(sites)].sort() } : {}),
    ...(paymentSchedule ? { paymentSchedule: paymentScheduleOf(paymentSchedule) } : {}),
    ...(tax ? { tax: { milliPct: milliPctOf(tax) } } : {}),
    levels: mapLevels(levels, levelOf),
    ...(phases ? { phases: phases.map(phaseOf) } : {}),
    autoCloseAfterMs: closeMs,
    reopenWithinMs: reopenMs,
    ...(services ? { services: servicesOf(services) } : {}),
    ...(credits ? { credits: creditsOf(credits) } : {}),
    ...(feeAdjustment ? { feeAdjustment: feeFormulaOf(feeAdjustment) } : {}),
    ...(counterparts ? { counterparts: counterparts.map(counterpartOf) } : {}),
    ...(changeNotice ? { changeNotice: changeNoticeOf(changeNotice) } : {}),
  };
};
