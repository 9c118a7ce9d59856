const isCollection = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

const linesOf = (value: object): string[] =>
  Object.entries(value).flatMap(([key, inner]) => {
    if (inner === undefined) return [];
    const head = Array.isArray(value) ? '-' : `${key}:`;
    const isFlat = !isCollection(inner) || (Array.isArray(inner) && !inner.some(isCollection));
    if (isFlat) return [`${head} ${JSON.stringify(inner)}`];
    const [first = '{}', ...rest] = linesOf(inner);
    const indented = rest.map((line) => `  ${line}`);
    return head === '-' ? [`- ${first}`, ...indented] : [head, `  ${first}`, ...indented];
  });

/** Block YAML for a plan, whose keys are all plain words. Values are written as JSON, so no text can change the structure. */
export const yamlOf = (plan: object): string => `${linesOf(plan).join('\n')}\n`;
