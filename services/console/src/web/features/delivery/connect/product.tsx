import { type ButtonProps, Group } from '@mantine/core';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import { withInstalled } from '@perennial/features/customers/upgrade-setup/rules';
import { useQuery } from '@tanstack/react-query';
import { api, reasonHeader } from '../../../api/client.ts';
import { useMe } from '../../../api/me.ts';
import { isReasonOptional } from '../../../api/optional-reasons.ts';
import { Facts } from '../../../parts/facts.tsx';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { documentField, yamlFile } from '../../../parts/form/document-editor.tsx';
import type { Field, Form, Values } from '../../../parts/form/fields.ts';
import { Failed, Loading } from '../../../parts/state.tsx';
import { useRegisterContext } from '../../customers/register/index.ts';
import { newProduct, productForm, productForUpgrades, upgradesForm } from './product-form.ts';
import { type SiteProps, Step, useConnectT, useSiteEditor } from './step.tsx';

const formOf = (...fields: Field[]): Form<Values> => ({ fields, bodyOf: (values) => values });

const apply = ({ document, reason }: Values, ifMatch: string | undefined, dryRun = false) =>
  api.post('/v1/products', {
    query: { dryRun: `${dryRun}` },
    body: yamlFile(document),
    ifMatch,
    headers: reasonHeader(reason),
  });

export const EditProduct = ({ id }: { id: string }) => {
  const [c, { t, s }] = [useConnectT(), useRegisterContext()];
  const { data, error } = useQuery({
    queryKey: ['products', id],
    queryFn: ({ signal }) => api.get('/v1/products/{id}', { params: { id }, signal }),
  });
  if (!data) return error ? <Failed error={error} /> : null;
  return (
    <DialogButton
      label={c('editProduct')}
      submit={s('field.save')}
      start="product"
      edits={`product/${id}`}
      send={(values, _key, ifMatch) => apply(values, ifMatch)}
      changes={[]}
      form={formOf(documentField(c('productFile'), data.text, productForm(t, c, false)), {
        kind: 'line',
        name: 'reason',
        label: t('common.reason'),
        optional: isReasonOptional,
      })}
    />
  );
};

/** Defines a product by itself, with only the fields that upgrades need. */
export const DefineProduct = (button: ButtonProps) => {
  const [c, { t, s }] = [useConnectT(), useRegisterContext()];
  return (
    <DialogButton
      {...button}
      label={c('defineProduct')}
      submit={s('field.save')}
      send={(values) => apply(values, absentEtag)}
      changes={[]}
      form={formOf(documentField(c('productFile'), productForUpgrades(c), upgradesForm(t, c)))}
    />
  );
};

export const ProductStep = ({ site }: SiteProps) => {
  const [c, { t, s }, { can }] = [useConnectT(), useRegisterContext(), useMe()];
  const { save, edits } = useSiteEditor(site);
  const { data, error } = useQuery({
    queryKey: ['products'],
    queryFn: ({ signal }) => api.get('/v1/products', { signal }),
  });
  if (!data) return error ? <Failed error={error} /> : <Loading />;
  const { items } = data;
  const { installed = [] } = site;
  const used = items.find(({ sites }) => sites.includes(site.id));
  const current = installed.find(({ product }) => product === used?.id) ?? installed[0];
  const version: Field = {
    kind: 'line',
    name: 'version',
    label: c('installedVersion'),
    placeholder: '8.1',
    initially: current?.version,
    when: () => can('register.write'),
  };
  const install = ({ product = '', version: typed = '' }: Values, _key: string, ifMatch: string) =>
    save({ ...site, installed: withInstalled(site, { product, version: typed.trim() }) }, ifMatch);
  const define = async (values: Values, key: string, ifMatch: string): Promise<void> => {
    const { id, change } = await apply(values, undefined, true);
    if (change === 'updated') throw new Error(c('productTaken', { id }));
    if (can('register.write')) await install({ ...values, product: id }, key, ifMatch);
    await apply(values, absentEtag);
  };
  const choices = items.map(({ id, name }) => ({ value: id, label: name }));
  return (
    <Step name="product" isDone={used !== undefined} hint={c('productHint')}>
      <Facts
        rows={[
          [s('field.product'), used?.name ?? current?.product],
          [t('common.version'), current?.version],
        ]}
      />
      <Group gap="xs">
        {can('register.write') && items.length > 0 ? (
          <DialogButton
            label={c('chooseProduct')}
            submit={s('field.save')}
            variant={used ? 'default' : 'filled'}
            send={install}
            edits={edits}
            changes={[]}
            form={formOf(
              {
                kind: 'pick',
                name: 'product',
                label: s('field.product'),
                choices,
                initially: (used ?? items[0])?.id,
              },
              version,
            )}
          />
        ) : null}
        {can('product.write') && used ? <EditProduct id={used.id} /> : null}
        {can('product.write') && !used ? (
          <DialogButton
            label={c('defineProduct')}
            start="product"
            submit={s('field.save')}
            variant={items.length === 0 ? 'filled' : 'default'}
            send={define}
            edits={edits}
            changes={[]}
            form={formOf(
              documentField(c('productFile'), newProduct(c, current?.product), productForm(t, c, true)),
              version,
            )}
          />
        ) : null}
      </Group>
    </Step>
  );
};
