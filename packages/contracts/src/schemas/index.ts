export * from './contract.ts'
export * from './endpoints.ts'
export type { RouteAccess, RouteSchema } from './fields.ts'
