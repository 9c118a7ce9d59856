/** The agent's side of a survey. It needs no signature, so it stays within the agent's folder and database server. */
import type { SurveyAnswer, SurveyRequest } from '@perennial/domain/delivery/site-survey/schema';
import type { SitePart } from '@perennial/domain/delivery/upgrade/plan/hash';
import { english } from '@perennial/messages/message';
import { type AgentSite, databaseUrlsOf } from '../agent/probe.ts';
import type { UpgradeTarget } from '../ports.ts';
import { answerSurvey, type SurveyedSite } from './answer.ts';

/** An agent sends at most 1 MiB at a time. */
const maxBytes = 950_000;

const sendable = (answer: SurveyAnswer): SurveyAnswer => {
  let bytes = 0;
  const end = answer.items.findIndex((item) => {
    bytes += Buffer.byteLength(JSON.stringify(item)) + 1;
    return bytes > maxBytes;
  });
  const cut = answer.items[end];
  if (!cut) return answer;
  const unknown = [...answer.unknown, { kind: cut.kind, error: english('coverage.tooMany') }];
  return { ...answer, items: answer.items.slice(0, end), unknown };
};

/** A folder's pattern that starts with a dot can match `..`. */
const isInside = (path: string): boolean => !/^\/|(^|\/)\.[^/]*\/|\\/.test(path);

export const surveyAtAgent = async (
  { journal }: UpgradeTarget,
  site: AgentSite,
  { data }: Partial<SitePart>,
  request: SurveyRequest,
  signal: AbortSignal,
): Promise<SurveyAnswer> => {
  const url = databaseUrlsOf(site).at(-1);
  const place: SurveyedSite = {
    journal,
    database: async () => (url ? { url, trusted: true, atAgent: true, allow: [] } : undefined),
  };
  if (request.part !== 'host') return sendable(await answerSurvey(place, request, signal));
  const signed = [...(data?.folders ?? []), ...(data?.cover?.files ?? [])];
  const isAllowed = (path: string): boolean => isInside(path) || signed.includes(path);
  const { folders = [], files = [] } = request;
  const { cover = {} } = site;
  const allowed = {
    folders: folders.filter(isAllowed),
    files: [...files.filter(isAllowed), ...(cover.files ?? [])],
  };
  const { items, unknown } = await answerSurvey(place, { part: 'host', ...allowed }, signal);
  const error = english('coverage.unsignedPaths');
  if (!folders.every(isAllowed)) unknown.push({ kind: 'links', error });
  if (!files.every(isAllowed)) unknown.push({ kind: 'files', error });
  return { items, unknown, cover };
};
