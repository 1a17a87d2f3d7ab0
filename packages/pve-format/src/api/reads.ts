import * as z from 'zod'
import { pveCalls, type CallArgs, type CallName, type CallReply } from './calls.ts'
import { replyShapes, type PveReads } from './generated/reads.ts'
import { flag, numeric, optionalKey, text, tolerantList } from './reply-schemas.ts'

type Calls = typeof pveCalls
type NamedReads = { [Name in CallName as Calls[Name]['method'] extends 'GET' ? Calls[Name]['path'] : never]: Name }

/** The path of a GET call in PVE's schema, with its parameters in braces. */
export type ReadPath = keyof PveReads
export type ReadArgs<Path extends ReadPath> = Path extends keyof NamedReads
  ? CallArgs<NamedReads[Path]>
  : PveReads[Path]['args']
/** PVE's schema leaves out much of what real nodes send, so a hand-written schema comes first. */
export type ReadReply<Path extends ReadPath> = Path extends keyof NamedReads
  ? CallReply<NamedReads[Path]>
  : PveReads[Path]['reply']

const isCallName = (name: string): name is CallName => name in pveCalls

export const namedReadOf = (path: string): CallName | undefined =>
  Object.keys(pveCalls)
    .filter(isCallName)
    .find((name) => pveCalls[name].method === 'GET' && pveCalls[name].path === path)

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

/** The reply as PVE's schema describes it. Built on demand, because few of them are ever needed. */
export const generatedSchemaOf = (path: ReadPath): z.ZodType => schemaOf(JSON.parse(replyShapes[path]))
