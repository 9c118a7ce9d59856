/** Gives a site what a drill needs: a place for its scripts, and a database. */
export const prepareForDrills = async (world, id) => {
  const [{ registers }, scope] = [world.store, world.scopeOf('lead')];
  const target = { kind: 'script', folder: '/srv/erp', env: { PGDATABASE: 'erp' } };
  await registers.put(scope, 'sites', [{ ...(await registers.get(scope, 'sites', id)), target }], 'drills');
};
