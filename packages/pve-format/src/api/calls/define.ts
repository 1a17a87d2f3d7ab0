import type * as z from 'zod'
import type { PveReads } from '../generated/reads.ts'
import { generatedSchemaOf } from '../generated-schema.ts'

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'DELETE'

/**
 * The format of a parameter: `list` is joined by commas, `array` repeats its key, `secret` is a string that is masked
 * in errors, `urlencoded` is encoded once more before the form. A question mark makes it optional.
 */
type BaseKind = 'string' | 'integer' | 'number' | 'boolean' | 'list' | 'array' | 'secret' | 'urlencoded'
export type ParamKind = BaseKind | `${BaseKind}?` | readonly string[] | { readonly maybe: readonly string[] }
export type Params = Readonly<Record<string, ParamKind>>

/** One call of PVE's API, as data. */
export type CallDefinition<
  P extends string = string,
  Q extends Params = Params,
  R extends z.ZodType = z.ZodType,
  M extends HttpMethod = HttpMethod,
> = {
  readonly method: M
  /** Relative to /api2/json, with the path's parameters in braces. */
  readonly path: P
  readonly params: Q
  readonly reply: R
  /**
   * Marks a call that occupies a worker on the node for a long time, or grows with the stored data. Make such calls
   * rarely, and one at a time per node.
   */
  readonly slow?: boolean
  /** Overrides the default size limit of the reply. `by-heap`: as much as the process can hold. */
  readonly maxBytes?: number | 'by-heap'
  /** First version of pve-manager with this call, if later than 7.4. */
  readonly since?: string
}

type Options<Q> = Pick<CallDefinition, 'slow' | 'maxBytes' | 'since'> & { readonly params?: Q }

/** Infers the types of an entry of the call table. Parameters default to none. */
const callOf =
  <M extends HttpMethod>(method: M) =>
  <const P extends string, R extends z.ZodType, const Q extends Params = Record<never, never>>(
    path: P,
    reply: R,
    options: Options<Q> = {},
  ): CallDefinition<P, Q, R, M> =>
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- without `params`, Q is the empty table
    ({ method, path, reply, ...options, params: options.params ?? ({} as Q) })

export const get = callOf('GET')
export const post = callOf('POST')
export const put = callOf('PUT')
export const remove = callOf('DELETE')

/** A GET call whose real replies are as PVE's schema describes them. */
export const read = <const P extends keyof PveReads, const Q extends Params = Record<never, never>>(
  path: P,
  options?: Options<Q>,
) => get(path, generatedSchemaOf(path), options)

type PathNames<P extends string> = P extends `${string}{${infer Name}}${infer Rest}` ? Name | PathNames<Rest> : never

type KindValue<K> = K extends readonly (infer Choice)[]
  ? Choice
  : K extends { readonly maybe: readonly (infer Choice)[] }
    ? Choice
    : K extends 'integer' | 'integer?' | 'number' | 'number?'
      ? number
      : K extends 'boolean' | 'boolean?'
        ? boolean
        : K extends 'list' | 'list?' | 'array' | 'array?'
          ? readonly string[]
          : string

type OptionalNames<Q> = {
  [N in keyof Q]: Q[N] extends `${string}?` | { readonly maybe: readonly string[] } ? N : never
}[keyof Q]

type Simplify<T> = { [K in keyof T]: T[K] }

/** The arguments of a call: path parameters, and query or body parameters under PVE's names. */
export type ArgsOf<D> =
  D extends CallDefinition<infer P, infer Q, z.ZodType>
    ? Simplify<
        { [N in PathNames<P>]: string | number } & { [N in Exclude<keyof Q, OptionalNames<Q>>]: KindValue<Q[N]> } & {
          [N in OptionalNames<Q>]?: KindValue<Q[N]> | undefined
        }
      >
    : never
