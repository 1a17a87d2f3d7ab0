export { buildOpenApi, type OpenApiOptions } from './document.ts'
export type * from './types.ts'
