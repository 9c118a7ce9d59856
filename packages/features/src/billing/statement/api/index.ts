export { addPriceRoutes } from './prices.ts';
