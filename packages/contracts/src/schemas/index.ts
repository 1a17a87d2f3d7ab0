export * from './contract.ts'
export type { RouteAccess, RouteSchema } from './fields.ts'
