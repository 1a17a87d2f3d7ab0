import type { AnyRule, DetectedProblem } from '@steward/diagnostics'
import type { TouchedObject } from '@steward/runbooks'

/** A subject's ID may go on to name a part of its object, as in `105/lock`. */
function isAbout(subject: DetectedProblem['subject'], { kind, id, node }: TouchedObject): boolean {
  if (subject.kind !== kind) return false
  if (kind === 'cluster') return subject.id.startsWith(id)
  const [first, second] = subject.id.split('/')
  // A local storage is `node/storage`.
  return first === id || (kind === 'storage' && second === id && (node === undefined || node === first))
}

/** Whether a problem belongs into a plan that touches this object. */
export function concernsObject(
  { subject, explains }: Pick<DetectedProblem, 'subject' | 'explains'>,
  { area, effects: { optOut, scope } = {} }: Pick<AnyRule, 'area' | 'effects'>,
  object: TouchedObject,
): boolean {
  if (object.areas && !object.areas.includes(area)) return false
  if (optOut && (optOut.from === 'all' || object.isDependency)) return false
  if (object.kind === 'storage') return [subject, ...explains].some((about) => isAbout(about, object))
  // A pool is reported under its node, but means nothing to the node's guests on other storages.
  return !(scope === 'storage' && object.isDependency) && isAbout(subject, object)
}
