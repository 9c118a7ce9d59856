/** Seeded values for fixtures and simulators, which cannot wait for the asynchronous `fc.sample`. */
import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/** An endless series of unbiased draws. The default seed is that of the property tests. */
export const drawer = (seed: number = fc.readConfigureGlobal().seed ?? 0) => {
  const generator = xorshift128plus(seed);
  return <T>(arbitrary: fc.Arbitrary<T>): T => {
    generator.jump();
    return arbitrary.generate(new fc.Random(generator), undefined).value;
  };
};

export const sample = <T>(arbitrary: fc.Arbitrary<T>, count: number, seed?: number): T[] => {
  const draw = drawer(seed);
  return Array.from({ length: count }, () => draw(arbitrary));
};
