import { accounting } from './accounting.ts';
import { approval } from './approval.ts';
import { capture } from './capture.ts';
import { cast } from './cast.ts';
import { column } from './column.ts';
import { comparison } from './comparison.ts';
import { compatibility } from './compatibility.ts';
import { coverage } from './coverage.ts';
import { data } from './data.ts';
import { deliver } from './deliver.ts';
import { delta } from './delta.ts';
import { drill } from './drill.ts';
import { edit } from './edit.ts';
import { encoding } from './encoding.ts';
import { engine } from './engine.ts';
import { freeze } from './freeze.ts';
import { gates } from './gates.ts';
import { health } from './health.ts';
import { key } from './key.ts';
import { list } from './list.ts';
import { load } from './load.ts';
import { loadOnly } from './load-only.ts';
import { lookup } from './lookup.ts';
import { manual } from './manual.ts';
import { mapping } from './mapping.ts';
import { plan } from './plan.ts';
import { probe } from './probe.ts';
import { proof } from './proof.ts';
import { quarantine } from './quarantine.ts';
import { reload } from './reload.ts';
import { remedy } from './remedy.ts';
import { resultFile } from './result-file.ts';
import { reverse } from './reverse.ts';
import { rights } from './rights.ts';
import { risk } from './risk.ts';
import { rollout } from './rollout.ts';
import { row } from './row.ts';
import { run } from './run.ts';
import { scope } from './scope.ts';
import { scratch } from './scratch.ts';
import { securityReview } from './security-review.ts';
import { sender } from './sender.ts';
import { site } from './site.ts';
import { siteTest } from './site-test.ts';
import { smoke } from './smoke.ts';
import { source } from './source.ts';
import { target } from './target.ts';
import { throttle } from './throttle.ts';
import { unchecked } from './unchecked.ts';
import { verify } from './verify.ts';

export const findings = {
  ...approval,
  ...capture,
  ...cast,
  ...column,
  ...compatibility,
  ...coverage,
  ...comparison,
  ...data,
  ...delta,
  ...drill,
  ...edit,
  ...encoding,
  ...engine,
  ...freeze,
  ...gates,
  ...health,
  ...key,
  ...list,
  ...load,
  ...loadOnly,
  ...reload,
  ...lookup,
  ...accounting,
  ...deliver,
  ...manual,
  ...mapping,
  ...plan,
  ...probe,
  ...proof,
  ...quarantine,
  ...remedy,
  ...resultFile,
  ...reverse,
  ...rights,
  ...risk,
  ...rollout,
  ...row,
  ...run,
  ...scope,
  ...scratch,
  ...securityReview,
  ...sender,
  ...site,
  ...smoke,
  ...source,
  ...target,
  ...throttle,
  ...unchecked,
  ...siteTest,
  ...verify,
} as const;
