/** RFC 8785 canonical JSON for the values we hash: strings, safe integers and finite numbers, no cycles. */
export const canonicalize = (value: unknown): string => {
  if (value === null || typeof value === 'boolean' || typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw new TypeError(`${value} has no JSON form`);
    return JSON.stringify(value);
  }
  if (Array.isArray(value)) return `[${value.map((v) => canonicalize(v ?? null)).join(',')}]`;
  if (typeof value === 'object') {
    let members = '';
    // The default order is by UTF-16 code units, as the RFC requires.
    for (const key of Object.keys(value).sort()) {
      const member: unknown = Reflect.get(value, key);
      if (member !== undefined) members += `${members && ','}${JSON.stringify(key)}:${canonicalize(member)}`;
    }
    return `{${members}}`;
  }
  throw new TypeError(`a ${typeof value} has no JSON form`);
};

/** JSON first, which drops the undefined members. */
export const canonicalText = (value: unknown): string => canonicalize(JSON.parse(JSON.stringify(value)));
