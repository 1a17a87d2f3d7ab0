import * as z from 'zod'
import { replyShapes, type PveReads } from './generated/reads.ts'
import { flag, numeric, optionalKey, text, tolerantList } from './reply-schemas.ts'

const scalars = { string: text, number: numeric, flag, unknown: z.unknown() }

/** An array holds the shape of its rows. The name of an optional key ends with a question mark. */
type Shape = keyof typeof scalars | [Shape] | { [key: string]: Shape }

function schemaOf(shape: Shape): z.ZodType {
  if (typeof shape === 'string') return scalars[shape]
  if (Array.isArray(shape)) return tolerantList(schemaOf(shape[0]))
  const keys = Object.entries(shape).map(([key, inner]) =>
    key.endsWith('?') ? [key.slice(0, -1), optionalKey(schemaOf(inner))] : [key, schemaOf(inner)],
  )
  return z.looseObject(Object.fromEntries(keys))
}

const schemas = new Map<string, z.ZodType>()

/** The reply as PVE's schema describes it. Built on first use, because few of them are ever needed. */
export function generatedSchemaOf<Path extends keyof PveReads>(path: Path) {
  const schema = schemas.get(path) ?? z.lazy(() => schemaOf(JSON.parse(replyShapes[path])))
  schemas.set(path, schema)
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the type and the shape are generated together
  return schema as z.ZodType<PveReads[Path]['reply']>
}
