/** Jobs that the product does in one way. Each entry recognises another way, and names the one to use. */

type RetiredWay = {
  /** Matched against the source, without its comments. */
  pattern: RegExp;
  /** Paths that may match: the mechanism itself, and files that it cannot serve. */
  allowed: RegExp[];
  rule: string;
};

const retiredWays: RetiredWay[] = [
  {
    pattern: /\b(c|Response)\.json\(/,
    allowed: [
      /^packages\/service-kit\/src\/route\.ts$/,
      // These serve paths that are not in the OpenAPI document.
      /^(packages\/service-kit|services\/console)\/src\/app\.ts$/,
      /^services\/intake\/src\/pages\/widget\.ts$/,
      /^packages\/features\/src\/identity\/api\/demo\//,
    ],
    rule: 'return respond() of route(), which applies the response schema',
  },
];

/** Test tools, benchmarks and demos may do a job in their own way. */
const isProduct = (path: string): boolean => !/^(test|examples|packages\/(testkit|devstack))\//.test(path);

const withoutComments = (source: string): string => source.replaceAll(/^\s*(\/\/|\/\*|\*).*$/gm, '');

export const retiredUses = (path: string, source: string): { what: string; rule: string }[] => {
  if (!isProduct(path)) return [];
  const code = withoutComments(source);
  return retiredWays.flatMap(({ pattern, allowed, rule }) => {
    const found = allowed.some((one) => one.test(path)) ? undefined : pattern.exec(code);
    return found ? { what: `has ${found[0]}`, rule } : [];
  });
};
