import { contractForService } from '@perennial/domain/contracts/contract/for-service';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { EvidenceQuery, EvidenceSource } from './source.ts';

/** Work that belongs to a customer. It may name its contract, or the service request that drew in its place. */
export type CustomerWork = Evidence & {
  contract?: string | undefined;
  ticket?: string | undefined;
  /** Of work at several sites. */
  sites?: string[];
};

const numberOf = ({ id, ticket }: CustomerWork): string => ticket ?? id.split('/')[1] ?? id;

const sitesOf = ({ site, sites = [] }: CustomerWork): string[] => (site === undefined ? sites : [site]);

/**
 * Gives each piece to exactly one of a customer's overlapping contracts: the one that it drew from, else the one whose
 * obligation it has completed, else the one that it would draw from.
 */
export const underOneContract =
  (source: (query: EvidenceQuery) => Promise<CustomerWork[]>): EvidenceSource =>
  async (query) => {
    const { store, scope, contract, from, to } = query;
    const found = (await source(query)).filter(({ at, about = at }) => from <= about && about < to);
    if (found.length === 0) return [];
    const cover = await store.contracts.siteCover(scope, contract);
    const pieces = found.filter((piece) => {
      const sites = sitesOf(piece);
      return sites.length === 0 || sites.some((site) => cover.has(site, piece.about ?? piece.at));
    });
    const candidates = await Promise.all(
      pieces.map((piece) =>
        store.contracts.allInForce(scope, contract.customer, piece.about ?? piece.at, sitesOf(piece)),
      ),
    );
    const bare = ({
      contract: _contract,
      ticket: _ticket,
      sites: _sites,
      ...piece
    }: CustomerWork): Evidence => piece;
    if (candidates.every((inForce) => inForce.length < 2)) return pieces.map(bare);

    const drawnFrom = await store.entitlements.contractsOf(scope, contract.customer, pieces.map(numberOf));
    const { items: years } = await store.contractYears.list(scope);
    const completed = new Map(
      years.flatMap((year) => year.obligations.map(({ evidence }) => [evidence?.id, year.contract] as const)),
    );
    return pieces
      .filter((piece, i) => {
        const named = drawnFrom.get(numberOf(piece)) ?? piece.contract ?? completed.get(piece.id);
        return (contractForService(candidates[i] ?? [], piece.service, named) ?? contract).id === contract.id;
      })
      .map(bare);
  };
