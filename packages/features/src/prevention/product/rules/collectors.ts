import type { Site } from '@perennial/domain/customers/register/schema';
import type { CollectorProbe, DatabaseScope } from '@perennial/domain/prevention/collector/rules';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { ProductFile } from '../model.ts';

const how = 'collector';

const databasesOf = ({ cover, exclude }: ProductFile, site: Site): DatabaseScope => {
  const patterns = cover?.databases ?? [];
  return {
    databases: [...patterns.filter((one) => one.includes('{db}')), ...(site.cover?.databases ?? [])],
    ifGranted: site.staging ? [] : patterns.filter((one) => !one.includes('{db}')),
    excluded: [...(exclude?.databases ?? []), ...(site.exclude?.databases ?? [])],
  };
};

/** The product's collectors that the site has a connection or a shell for. */
export const collectorsOf = (file: ProductFile | undefined, site: Site): SiteCheck<CollectorProbe>[] => {
  if (!file?.collectors) return [];
  const { blocking, slowStatements, logs = [], disk, version } = file.collectors;
  const script = version === true ? file.commands?.version : version;
  const probes: CollectorProbe[] = [];
  if (site.checkAgent ?? site.readOnlyConnection ?? site.connection) {
    if (blocking) probes.push({ how, kind: 'blocking', ...databasesOf(file, site) });
    if (slowStatements) probes.push({ how, kind: 'slow', ...databasesOf(file, site) });
  }
  if (site.checkAgent ?? site.target) {
    for (const path of new Set(logs)) probes.push({ how, kind: 'log', path });
    if (disk)
      probes.push({
        how,
        kind: 'disk',
        paths: ['.', ...(file.folders ?? []), ...(disk === true ? [] : disk)],
      });
    if (typeof script === 'string') probes.push({ how, kind: 'version', script });
  }
  return probes.map((probe) => {
    const id = probe.kind === 'log' ? `log/${logs.indexOf(probe.path) + 1}` : probe.kind;
    return { id: `collector/${id}`, name: `现场信息采集 Evidence: ${id}`, probe };
  });
};
