import {
  describeMismatch,
  generatedSchemaOf,
  namedReadOf,
  type ReadArgs,
  type ReadPath,
  type ReadReply,
} from '@steward/pve-format/api'
import type { PveApi, CallOptions } from './api.ts'
import { PveError } from './errors.ts'
import type { ParamValue } from './form.ts'
import { sanitizeText } from './sanitize.ts'

/** Makes any GET call of PVE's schema, and checks its reply. @throws PveError */
export function readPath<Path extends ReadPath>(
  api: PveApi,
  path: Path,
  args?: ReadArgs<Path>,
  options?: CallOptions,
): Promise<ReadReply<Path>>
export async function readPath(
  api: PveApi,
  path: ReadPath,
  args: Readonly<Record<string, ParamValue>> = {},
  options?: CallOptions,
): Promise<unknown> {
  const name = namedReadOf(path)
  if (name) return (await api.call(name, args, options)).data
  const { data, via } = await api.callRaw({ method: 'GET', path, args }, options)
  const parsed = generatedSchemaOf(path).safeParse(data)
  if (parsed.success) return parsed.data
  const reason = sanitizeText(describeMismatch(parsed.error, data), 400)
  throw new PveError({ kind: 'bad-reply', reason, call: `GET ${path}`, path, via })
}
