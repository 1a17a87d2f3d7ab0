import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

setFlagsFromString('--expose-gc')
const collect: unknown = runInNewContext('gc')

/**
 * Frees short-lived objects, in a millisecond. Each piece of a stream is memory outside V8's heap with a tiny object
 * inside it. V8 therefore sees no reason to check its young objects, and instead walks through the whole heap again and
 * again, because the outside memory has grown. That took three times as long as receiving, hashing, encrypting and
 * sending together.
 */
export function freeYoung() {
  if (typeof collect === 'function') collect({ type: 'minor' })
}
