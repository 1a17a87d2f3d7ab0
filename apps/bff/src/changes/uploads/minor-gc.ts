import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

setFlagsFromString('--expose-gc')
const collect: unknown = runInNewContext('gc')

/**
 * Runs a minor garbage collection, which takes a millisecond. Each chunk of a stream is off-heap memory with a tiny
 * object on the heap, so V8 sees no reason to collect young objects and instead runs full collections as external
 * memory grows. Those took three times as long as receiving, hashing, encrypting and sending together.
 */
export function runMinorGc() {
  if (typeof collect === 'function') collect({ type: 'minor' })
}
