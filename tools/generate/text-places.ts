import { buildOpenApi, type JsonSchema } from '@steward/contracts/openapi'

type Place = [path: string, kind: unknown]

function placesIn(schema: JsonSchema['items'], named: Record<string, JsonSchema>, path: string[] = []): Place[] {
  if (typeof schema !== 'object' || Array.isArray(schema)) return []
  const name = schema.$ref?.split('/').at(-1)
  // The sentence of a check depends on the problem beside its message.
  if (name === 'RunCheck')
    return [[path.join('.'), 'check'], ...placesIn(named[name]?.properties?.['waysOut'], named, [...path, 'waysOut'])]
  if (name !== undefined) return placesIn(named[name], named, path)
  if (schema['x-text']) return [[path.slice(0, -1).join('.'), schema['x-text']]]
  return [
    ...Object.entries(schema.properties ?? {}).flatMap(([key, field]) => placesIn(field, named, [...path, key])),
    ...placesIn(schema.items ?? schema.additionalProperties, named, [...path, '*']),
    ...(schema.anyOf ?? schema.oneOf ?? schema.allOf ?? []).flatMap((member) => placesIn(member, named, path)),
  ]
}

/** Where each reply has a `text`, so that the server needs neither the schemas of replies nor a search through them. */
export function textPlaces(): string {
  const { paths, components } = buildOpenApi({
    version: '',
    basePath: '',
    cookies: { session: '', board: '' },
    runbookInputs: {},
  })
  const print = (schema: JsonSchema | undefined) =>
    JSON.stringify(Object.fromEntries(placesIn(schema, components.schemas)))
  const lines = Object.values(paths)
    .flatMap((operations) => Object.values(operations))
    .flatMap(({ operationId, responses: { 200: response } }) => {
      const places = print(
        response && 'content' in response ? response.content?.['application/json']?.schema : undefined,
      )
      return places === '{}' ? [] : `  ${operationId}: ${places},`
    })
  return [
    '// Written by `pnpm generate` from the schemas of replies.',
    "import type { TextPlaces } from '../reply-text.ts'",
    "import type { RouteName } from '../routes.ts'",
    '',
    `export const errorTextPlaces: TextPlaces = ${print(components.schemas['ErrorBody'])}`,
    'export const replyTextPlaces: Partial<Record<RouteName, TextPlaces>> = {',
    ...lines.toSorted(),
    '}',
    '',
  ].join('\n')
}
