import openApiToTypes, { astToString } from 'openapi-typescript'

/**
 * Generates the types for an `openapi-fetch` client from an OpenAPI document. The generator needs the JavaScript API of
 * TypeScript 5, which is why this package depends on that version.
 */
export const generateClientTypes = async (document: string): Promise<string> =>
  // Without this option, a request would have to repeat every default.
  astToString(await openApiToTypes(document, { defaultNonNullable: false }))
