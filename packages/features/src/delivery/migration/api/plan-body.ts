import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import { parsePlan, readPlan } from '@perennial/domain/delivery/migration/plan/read';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { validPart } from '@perennial/domain/delivery/migration/plan/valid-part';
import type { FieldFault } from '@perennial/domain/errors';
import { type Given, planBody, planBodyReader } from '@perennial/feature-kit/http/plan-body';
import type { Context } from 'hono';
import type { z } from 'zod';

export { planBody };
export type GivenPlan = Given<Plan>;

/** What the databases have against a plan. */
export type Judge = (plan: Plan) => Promise<FieldFault[]>;

const read = planBodyReader<Plan>({ parsePlan, readPlan, planHash });

/** What is sound in a faulty plan is held against the databases all the same. @throws as `planBodyReader` */
export const readPlanBody = <S extends z.ZodType<z.output<typeof planBody>>>(
  c: Context,
  schema: S,
  judge: Judge,
) =>
  read(c, schema, async (value) => {
    const sound = validPart(value);
    return sound === undefined ? [] : sound.told(await judge(sound.plan));
  });
