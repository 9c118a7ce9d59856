/** Surveys a site and stores the result. It only reads, and opens no database that the site does not cover. */

import { type Route, type SurveyOptions, surveyRoutes, unread } from '@perennial/connectors/gateway/survey';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { claimsOf } from '@perennial/domain/delivery/site-survey/databases';
import { itemsIn } from '@perennial/domain/delivery/site-survey/list';
import { continued, type SiteSurvey } from '@perennial/domain/delivery/site-survey/model';
import type { Findings, SurveyAnswer } from '@perennial/domain/delivery/site-survey/schema';
import {
  coveredLines,
  decisionLines,
  gapLines,
  missingLines,
  type Reader,
  unknownLines,
} from '@perennial/domain/delivery/site-survey/text';
import type { TestResult } from '@perennial/domain/delivery/site-test/rules';
import { english, msg, multiline } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import {
  type Declarations,
  type Listed,
  listFor,
} from '../../../prevention/product/queries/site-coverage.ts';
import { failed, gatewayOf, passed, type Tested, type Trial, warned } from './trial.ts';

export type Surveying = Omit<Tested, 'store'> &
  SurveyOptions & { store: Pick<Tested['store'], 'agents' | 'registers' | 'siteSurveys'> };

export type SurveySubject = Declarations & { product?: string | undefined };

const sitesAtOnce = 10;
const databasesAtOnce = 3;
const neighboursMs = 15_000;

const findServer = async (
  routes: readonly Route[],
  isExpected: boolean,
): Promise<SurveyAnswer & { route?: Route }> => {
  for (const route of routes) {
    const answer = await route({ part: 'server' });
    if (answer.home) return { ...answer, route };
    if (answer.unknown.length > 0) return answer;
  }
  return isExpected ? unread('server', english('siteTest.noConnection')) : { items: [], unknown: [] };
};

/** The site's machine and the names of its server's databases. */
const outline = async (
  surveying: Surveying,
  { data, product }: SurveySubject,
): Promise<{ survey: SiteSurvey; earlier: SiteSurvey | undefined; route: Route | undefined }> => {
  const { store, scope, site, now } = surveying;
  const { machine, databases } = surveyRoutes(gatewayOf(surveying), surveying);
  const registered = site.target?.kind === 'agent' ? undefined : (site.cover ?? {});
  const files = [...(data?.cover?.files ?? []), ...(registered?.files ?? [])];
  const [host, { route, home, ...server }, earlier] = await Promise.all([
    machine({ part: 'host', folders: data?.folders ?? [], files }),
    findServer(databases, data?.engine !== undefined),
    store.siteSurveys.get(scope.tenant, site.id),
  ]);
  const installed = site.installed?.find((one) => one.product === product);
  const place = {
    home,
    staging: site.staging ?? false,
    cover: registered ?? host.cover ?? earlier?.cover ?? {},
  };
  const survey: SiteSurvey = {
    ...place,
    tenant: scope.tenant,
    site: site.id,
    customer: site.customer,
    release: installed && releaseId(installed),
    at: now(),
    claims: claimsOf(place, data?.cover),
    items: [...server.items, ...host.items],
    unknown: [...server.unknown, ...host.unknown],
  };
  return { survey, earlier, route };
};

/** Another database may belong to a site that nobody has surveyed yet, so those sites are located first. */
const locateOthers = async (surveying: Surveying, subject: SurveySubject): Promise<void> => {
  const { store, scope, site: own } = surveying;
  const located = new Set([own.id, ...(await store.siteSurveys.located(scope.tenant))]);
  const all = await everyItem((page) => store.registers.list(scope, 'sites', page));
  const others = all.filter(({ id, target, connection }) => !located.has(id) && (target ?? connection));
  const signal = AbortSignal.any([surveying.signal, AbortSignal.timeout(neighboursMs)]);
  await inParallel(others, sitesAtOnce, async (site) => {
    const hasProduct = site.installed?.some(({ product }) => product === subject.product);
    const { survey } = await outline(
      { ...surveying, site, signal, planHash: undefined },
      hasProduct ? subject : {},
    );
    const rest = (['writers', 'objects'] as const).flatMap(
      (part) => unread(part, english('coverage.untested')).unknown,
    );
    // The site's own survey may have finished meanwhile.
    if (survey.home && !(await store.siteSurveys.get(scope.tenant, site.id))?.home)
      await store.siteSurveys.put({ ...survey, unknown: [...survey.unknown, ...rest] });
  });
};

const readDatabases = async (route: Route, databases: string[]): Promise<Findings[]> => {
  // First, or it would list the survey's other sessions.
  const writers = await route({ part: 'writers', databases });
  const objects = await inParallel(databases, databasesAtOnce, async (database) => {
    const { items, unknown } = await route({ part: 'objects', database });
    return {
      items: database === databases[0] ? items : items.map((item) => ({ ...item, database })),
      unknown,
    };
  });
  return [writers, ...objects];
};

/** Stores nothing: during a rollback, the site's writers are held and its schema is about to change. */
export const coveredDatabases = async (
  surveying: Surveying,
  subject: SurveySubject,
): Promise<{ names: string[]; failure: string | undefined }> => {
  const { survey } = await outline(surveying, subject);
  const { coverage } = await listFor(surveying.store, survey, surveying.site, subject);
  const unlisted = survey.unknown.find(({ kind, error }) => kind === 'databases' && error);
  return { names: coverage.databases, failure: unlisted?.error };
};

export const surveySite = async (surveying: Surveying, subject: SurveySubject): Promise<SiteSurvey> => {
  const { store, site } = surveying;
  const { survey, earlier, route } = await outline(surveying, subject);
  const covered = async (): Promise<string[]> =>
    (await listFor(store, survey, site, subject)).coverage.databases;
  const { list, coverage } = await listFor(store, survey, site, subject);
  if (coverage.databases.length > 1 || (!site.staging && itemsIn(list, 'databases', 'uncovered').length > 0))
    await locateOthers(surveying, subject);
  const parts = [survey, ...(route ? await readDatabases(route, await covered()) : [])];
  const whole = continued(earlier, {
    ...survey,
    items: parts.flatMap(({ items }) => items),
    unknown: parts.flatMap(({ unknown }) => unknown),
  });
  await store.siteSurveys.put(whole);
  return whole;
};

/** Fails for an open decision, and for a declaration without effect. Any other gap is a warning. */
export const judgeSurvey = (
  { target, cover, staging }: Surveying['site'],
  { list }: Listed,
  reader: Reader,
): TestResult => {
  if (target?.kind === 'agent' && Object.values(cover ?? {}).flat().length > 0)
    return failed(msg('coverage.atAgent'));
  const gaps = gapLines(list, reader);
  if (gaps.length === 0) return passed(multiline([msg('coverage.complete'), ...coveredLines(list)]));
  const decisions = staging ? [] : decisionLines(list);
  const judge = decisions.length + missingLines(list).length > 0 ? failed : warned;
  return judge(multiline([...decisions, ...gaps, ...coveredLines(list)]));
};

export const surveyTrial = (surveying: Surveying, subject: SurveySubject, reader: Reader): Trial => ({
  id: 'survey',
  run: async () => {
    const { store, site } = surveying;
    const survey = await surveySite(surveying, subject);
    const listed = await listFor(store, survey, site, subject);
    const isRefused = survey.unknown.some(
      ({ kind, error }) => kind === 'databases' && error && error !== english('siteTest.noConnection'),
    );
    return subject.data?.engine && isRefused
      ? failed(multiline(unknownLines(listed.list)))
      : judgeSurvey(site, listed, reader);
  },
});
