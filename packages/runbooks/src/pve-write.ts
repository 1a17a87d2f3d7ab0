import type { GuestKind } from '@steward/contracts'
import type { PveWrites } from './generated/pve-writes.ts'
import { joinPath, type ActRef, type ActText } from './text.ts'

/** The method and path of a writing call. `{kind}` stands for `qemu` or `lxc` where both have the call. */
export type PveWrite = keyof PveWrites

export type PathNames<Call> = Call extends `${string}{${infer Name}}${infer Rest}` ? Name | PathNames<Rest> : never
type PathValue = string | number | ActRef
export type PathValues<Call> = { readonly [Name in PathNames<Call>]: Name extends 'kind' ? GuestKind : PathValue }
export type PathOption<Call> = [PathNames<Call>] extends [never]
  ? { path?: PathValues<Call> }
  : { path: PathValues<Call> }

type ValueOf<Known, Name> = Known extends unknown ? (Name extends keyof Known ? Known[Name] : never) : never
type Allowed<Value, Known> = [Known] extends [never] ? never : string extends Value ? string | Known : Known

/**
 * Refuses the names in `Given` that the call does not have, also those from a spread, which TypeScript's check for
 * excess properties misses. Names and values that are only known at run time cannot be checked.
 */
export type CheckedParameters<Call extends PveWrite, Given> = Given &
  NoInfer<{
    [Name in keyof Given]: string extends Name
      ? ActText | number | boolean
      : Allowed<Given[Name], ValueOf<PveWrites[Call], Name>>
  }>

export function methodAndPath(
  call: PveWrite,
  values: Readonly<Record<string, PathValue>>,
): { method: 'POST' | 'PUT' | 'DELETE'; path: ActText } {
  const [method, template = ''] = call.split(' ')
  const inserted = [...template.matchAll(/\{([\w-]+)\}/g)].map(([, name = '']) => values[name] ?? '')
  return {
    method: method === 'POST' || method === 'PUT' ? method : 'DELETE',
    path: joinPath(template.split(/\{[\w-]+\}/), inserted),
  }
}
