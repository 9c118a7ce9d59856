import type { CapacityForecast } from '@perennial/client/client';
import { capacityMessages, capacityPages } from '@perennial/features/prevention/capacity/messages';
import { kindOf } from '@perennial/features/prevention/capacity/rules';
import { useNavigate } from '@tanstack/react-router';
import { api, postForm, reasonHeader } from '../../../api/client.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { useMessages, useT } from '../../../i18n/hooks.ts';
import { bind } from '../../../parts/form/bind.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import type { Field } from '../../../parts/form/fields.ts';
import { useProbeFields } from '../health-check/index.ts';

/** Forms take gigabytes, and the API bytes. */
const factorOf = (resource: unknown): number => (kindOf(String(resource)) === 'users' ? 1 : 1e9);
const scaled = (value: unknown, factor: number): number | undefined =>
  value === undefined ? undefined : Number(value) * factor;

/** Without a series, it adds one. */
export const SeriesSettings = ({ series }: { series?: CapacityForecast }) => {
  const s = useMessages(capacityPages);
  const r = useMessages(capacityMessages);
  const t = useT();
  const probeFields = useProbeFields();
  const navigate = useNavigate();
  const place: Field[] = [
    { kind: 'entry', of: 'sites', name: 'site', label: r('site') },
    {
      kind: 'line',
      name: 'resource',
      label: s('resource'),
      hint: s('capacity.resourceHint'),
      initially: 'disk',
    },
  ];
  const fields: Field[] = [
    ...(series ? [] : place),
    { kind: 'number', name: 'limit', label: s('limit'), hint: s('capacity.unit'), optional: true },
    { kind: 'number', name: 'leadDays', label: s('leadDays'), initially: '30' },
    ...probeFields(s('capacity.probeHint')),
    { kind: 'line', name: 'reason', label: t('common.reason'), optional: !series || isReasonOptional() },
  ];
  const { site, resource, settings } = series ?? {};
  const limit = settings?.limit && settings.limit / factorOf(resource);
  return (
    <DialogButton
      label={s(series ? 'capacity.settings' : 'capacity.add')}
      variant={series ? 'default' : 'filled'}
      submit={s('save')}
      form={bind(fields, { ...settings, site, resource, limit })}
      edits={series && `capacity-forecast/${series.id}`}
      send={({ site, resource, limit, reason, ...body }, _key, ifMatch) =>
        api.put('/v1/sites/{id}/capacity/{resource}', {
          ifMatch,
          headers: reasonHeader(reason?.toString()),
          params: { id: String(site), resource: String(resource) },
          // A probe whose kind was cleared leaves its timeout behind.
          body: {
            ...body,
            limit: scaled(limit, factorOf(resource)),
            ...(!Object(body.probe).how && { probe: undefined }),
          },
        })
      }
      answer={({ id }) => void navigate({ to: '/prevention', search: { tab: 'capacity', id } })}
      changes={['capacity']}
    />
  );
};

export const AddSample = ({ series: { site: id, resource } }: { series: CapacityForecast }) => {
  const s = useMessages(capacityPages);
  const fields: Field[] = [
    { kind: 'number', name: 'value', label: s('used'), hint: s('capacity.unit') },
    { kind: 'instant', name: 'at', label: s('capacity.at'), optional: true },
    { kind: 'flag', name: 'replace', label: s('capacity.replace'), optional: true },
  ];
  return (
    <DialogButton
      label={s('capacity.sample')}
      submit={s('save')}
      form={bind(fields, undefined)}
      send={({ value, at, replace }) =>
        postForm('/v1/sites/{id}/capacity/{resource}/samples', {
          params: { id, resource },
          body: { samples: [{ at, value: scaled(value, factorOf(resource)) }], replace },
        })
      }
      changes={['capacity']}
    />
  );
};
