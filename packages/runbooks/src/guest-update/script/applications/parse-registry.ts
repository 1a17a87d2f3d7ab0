import { oneOf } from '../frame.ts'
import { isDigest } from './rows.ts'
import type { RegistryAnswer } from '../../../reader/application-reports.ts'

/**
 * `docker manifest inspect` does not print the digest of a list, but the manifest and the configuration of each
 * platform. The digest of its configuration is the ID of an image, except in containerd's image store.
 */
function fromManifests(answers: readonly string[], imageId: string, digests: readonly string[]): RegistryAnswer {
  const listed = (kind: string) => answers.flatMap((line) => new RegExp(`^${kind} (\\S+)$`).exec(line)?.[1] ?? [])
  const [manifests, configs] = [listed('manifest').filter(isDigest), listed('config')]
  const [digest] = manifests
  if (digest && (configs.includes(imageId) || manifests.some((one) => digests.includes(one))))
    return { kind: 'digest', digest, isNewer: false }
  const isComparable = manifests.length === 1 || (configs.length > 0 && !digests.includes(imageId))
  return digest && isComparable ? { kind: 'digest', digest, isNewer: true } : { kind: 'failed', reason: 'no-answer' }
}

/** Compares what the registry has said about a reference with the image that a container runs. */
export function registryAnswerOf(
  answers: readonly string[],
  imageId: string,
  digests: readonly string[] | undefined,
): RegistryAnswer {
  const [first] = answers
  if (first === 'built') return { kind: 'built' }
  const reason = oneOf(['refused', 'limited', 'not-found', 'no-answer'], first)
  if (reason || !first || !digests) return { kind: 'failed', reason: reason ?? 'no-answer' }
  if (!isDigest(first)) return fromManifests(answers, imageId, digests)
  return { kind: 'digest', digest: first, isNewer: first !== imageId && !digests.includes(first) }
}
