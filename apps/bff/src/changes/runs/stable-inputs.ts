import { isDeepStrictEqual } from 'node:util'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'

type Reading<Value> = { value: Value; readAt: number; call: string }

/** A rule input for each cluster. Rules run again for a new object, so it is only replaced when its value differs. */
export function createStableInputs<Value>(clock: Clock, empty: Value) {
  const none: Reading<Value> = { value: empty, readAt: unixSeconds(clock), call: 'seen by Steward' }
  const readings = new Map<string, Reading<Value>>()
  const of = (cluster: string): Reading<Value> => readings.get(cluster) ?? none
  return {
    of,
    clusters: (): string[] => [...readings.keys()],
    set(cluster: string, value: Value): void {
      if (!isDeepStrictEqual(value, of(cluster).value))
        readings.set(cluster, { ...none, value, readAt: unixSeconds(clock) })
    },
  }
}
