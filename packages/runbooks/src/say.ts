import type { en } from './messages/en.ts'

type Texts = keyof (typeof en)['runs']
/** The key of a message. One with plural forms is named without their suffix; `count` selects the form. */
export type RunMessageKey = Texts extends infer Key
  ? Key extends `${infer Base}_${'one' | 'other'}`
    ? Base
    : Key
  : never

export type Message<Key> = { key: Key; params?: Record<string, string | number> }

/** A translatable message of a run. A key without a message does not compile. */
export const say = <Key extends RunMessageKey>(key: Key, params?: Record<string, string | number>): Message<Key> =>
  params === undefined ? { key } : { key, params }

/** Formats a time as a message parameter, the same in every language and time zone. */
export const timeParameter = (unixSeconds: number | null): string =>
  unixSeconds === null ? '?' : `${new Date(unixSeconds * 1000).toISOString().slice(0, 19).replace('T', ' ')} UTC`
