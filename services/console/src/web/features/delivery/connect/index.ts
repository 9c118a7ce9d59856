export { AgentFile, databaseField, enrolAgent } from './agent.tsx';
export { DefineProduct, EditProduct } from './product.tsx';
export { useConnectT } from './step.tsx';
