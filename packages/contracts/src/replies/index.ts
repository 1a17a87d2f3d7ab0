/**
 * The schemas of everything that the API returns. Each export becomes a named component of the OpenAPI document, and
 * its type is inferred from it. Only that document and tests load these schemas; all other code imports the types.
 */
export * from './effects.ts'
export * from './runs.ts'
