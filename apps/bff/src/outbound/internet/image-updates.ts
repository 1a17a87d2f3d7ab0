import type { ImageUpdateStatus, TranslatableMessage } from '@steward/contracts'
import { findImage, findNewestBuild, isBuildOutdated, parseChecksum, type ImageBuild } from '@steward/images'
import { ExternalError, say, externalErrorMessage, type ExternalClient } from '@steward/runbooks'
import { AppError } from '../../runtime/app-error.ts'
import { ageMs, unixSeconds, type Clock } from '../../runtime/clock.ts'

/**
 * How long a vendor's response is cached. Distributions publish every few weeks; a failed request is retried sooner.
 */
const rememberedSec = 6 * 3600
const troubleSec = 5 * 60

type Answer = { askedAt: number; newest: ImageBuild } | { askedAt: number; trouble: TranslatableMessage }
type Made = { build?: string | undefined; sum?: string | undefined }

export type ImageUpdateChecker = { read(image: string, made: Made): Promise<ImageUpdateStatus> }

/**
 * Checks whether vendors have published newer images. They are queried when a user asks for it, and responses are
 * cached for hours.
 */
export function createImageUpdateChecker({
  webClient,
  clock,
}: {
  webClient: ExternalClient
  clock: Clock
}): ImageUpdateChecker {
  const lookups = new Map<string, { since: number; answer: Promise<Answer> }>()

  async function ask(id: string): Promise<Answer> {
    const image = findImage(id)
    if (!image) throw new AppError('not-found', 'The catalogue has no such image.')
    try {
      return { newest: await findNewestBuild(image, (url) => webClient.text(url)), askedAt: unixSeconds(clock) }
    } catch (error) {
      const trouble =
        error instanceof ExternalError ? externalErrorMessage(error) : say('template.no-build', { name: image.name })
      return { trouble, askedAt: unixSeconds(clock) }
    }
  }

  async function remembered(id: string): Promise<Answer> {
    const known = lookups.get(id)
    if (known) {
      const answer = await known.answer
      if (ageMs(clock, known.since * 1000) < ('trouble' in answer ? troubleSec : rememberedSec) * 1000) return answer
    }
    const answer = ask(id)
    if (findImage(id)) lookups.set(id, { since: unixSeconds(clock), answer })
    return answer
  }

  return {
    async read(id, { build = null, sum = '' }) {
      const answer = await remembered(id)
      const { askedAt } = answer
      if ('trouble' in answer) return { state: 'unknown', build: null, askedAt, trouble: answer.trouble }
      const { newest } = answer
      const outdated = isBuildOutdated({ build, sum: parseChecksum(sum) }, newest)
      const state = outdated === null ? 'unknown' : outdated ? 'outdated' : 'newest'
      return { state, build: newest.build, askedAt, trouble: null }
    },
  }
}
