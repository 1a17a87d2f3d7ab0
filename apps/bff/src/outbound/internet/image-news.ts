import type { ImageNews, Said } from '@steward/contracts'
import { findImage, findNewest, isOutdated, readChecksum, type Build } from '@steward/images'
import { OutsideError, say, sayOutside, type Outside } from '@steward/runbooks'
import { AppError } from '../../http/app-error.ts'
import { ageMs, seconds, type Clock } from '../../runtime/clock.ts'

/**
 * How long a vendor's response is cached. Distributions publish every few weeks; a failed request is retried sooner.
 */
const rememberedSec = 6 * 3600
const troubleSec = 5 * 60

type Answer = { askedAt: number; newest: Build } | { askedAt: number; trouble: Said }
type Made = { build?: string | undefined; sum?: string | undefined }

export type ImageNewsKeeper = { read(image: string, made: Made): Promise<ImageNews> }

/**
 * Checks whether vendors have published newer images. They are queried when a user opens a page, and responses are
 * cached for hours.
 */
export function createImageNews({ outside, clock }: { outside: Outside; clock: Clock }): ImageNewsKeeper {
  const asked = new Map<string, { since: number; answer: Promise<Answer> }>()

  async function ask(id: string): Promise<Answer> {
    const image = findImage(id)
    if (!image) throw new AppError('not-found', 'The catalogue has no such image.')
    try {
      return { newest: await findNewest(image, (url) => outside.text(url)), askedAt: seconds(clock) }
    } catch (error) {
      const trouble = error instanceof OutsideError ? sayOutside(error) : say('template.no-build', { name: image.name })
      return { trouble, askedAt: seconds(clock) }
    }
  }

  async function remembered(id: string): Promise<Answer> {
    const known = asked.get(id)
    if (known) {
      const answer = await known.answer
      if (ageMs(clock, known.since * 1000) < ('trouble' in answer ? troubleSec : rememberedSec) * 1000) return answer
    }
    const answer = ask(id)
    if (findImage(id)) asked.set(id, { since: seconds(clock), answer })
    return answer
  }

  return {
    async read(id, { build = null, sum = '' }) {
      const answer = await remembered(id)
      const { askedAt } = answer
      if ('trouble' in answer) return { state: 'unknown', build: null, askedAt, trouble: answer.trouble }
      const { newest } = answer
      const outdated = isOutdated({ build, sum: readChecksum(sum) }, newest)
      const state = outdated === null ? 'unknown' : outdated ? 'outdated' : 'newest'
      return { state, build: newest.build, askedAt, trouble: null }
    },
  }
}
