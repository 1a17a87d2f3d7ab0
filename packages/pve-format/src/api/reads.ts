import { pveCalls, type CallArgs, type CallName, type CallReply } from './calls.ts'
import type { PveReads } from './generated/reads.ts'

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

let readsByPath: Map<string, CallName> | undefined

/** Of several calls with one path, the first counts. */
const indexReads = () =>
  new Map<string, CallName>(
    Object.keys(pveCalls)
      .filter(isCallName)
      .filter((name) => pveCalls[name].method === 'GET')
      .map((name) => [pveCalls[name].path, name] as const)
      .toReversed(),
  )

export const namedReadOf = (path: string): CallName | undefined => (readsByPath ??= indexReads()).get(path)
